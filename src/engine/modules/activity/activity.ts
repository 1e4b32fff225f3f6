import type { ActivityRow, ClusterEventKind } from '#domain/actions/audit/activity.ts';
import { actionNameOf } from '#domain/actions/commands/action-name.ts';
import type { Command, ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { personOf, type EvacuationRun, type EvacuationRunState } from '#domain/actions/evacuation/evacuation.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import type { Advisory, Observation } from '#domain/replies/observation.ts';
import { ActivityLog } from './activity-log.ts';
import { assetSubject, serverSubject, threadOf, type ActivitySubject } from './activity-subject.ts';
import { RecentIds } from './recent-ids.ts';
import { StreamChanges, targetOf } from './stream-changes.ts';
import { unendedEntries } from './unended-entries.ts';

const ofEvacuation: Readonly<Record<EvacuationRunState['kind'], ClusterEventKind>> = {
  running: 'evacuationBegun',
  paused: 'evacuationPaused',
  stopped: 'evacuationStopped',
  cancelling: 'evacuationCancelling',
  cancelled: 'evacuationCancelled',
  ended: 'evacuationEnded',
};

/** Fills the timeline with Conclave's actions, changes from one model to the next, and the servers' advisories. */
export class Activity {
  readonly log = new ActivityLog();
  /** The last leader of each group, so that an election names both leaders even after a leaderless period. */
  readonly #leaders = { metaElection: new Map<string, string>(), streamElection: new Map<string, string>() };
  readonly #streams = new StreamChanges(this.log);
  readonly #seen = new RecentIds();
  /** The last recorded evacuation state. */
  #evacuation: Pick<EvacuationRun, 'server' | 'state'> | null = null;
  /** The servers whose silence is listed, and whose return is not. */
  readonly #silent = new Set<string>();
  #accounts: ClusterModel['accounts'] = new Map();

  get rows(): ReadonlyMap<string, ActivityRow> {
    return this.log.rows;
  }

  /** Records an action's outcome. A verified step-down also names both leaders. */
  action({ command, basis }: ConfirmedPlan, outcome: Outcome, at: LocalMs, person?: string): void {
    const { account, names } = subjectOf(command);
    const subject = (account === null ? names : [this.#accounts.get(account)?.name ?? account, ...names]).join('/');
    const leader = outcome.kind === 'verified' && outcome.result.kind === 'leads' ? outcome.result.leader : null;
    const event = { kind: 'action', action: actionNameOf(command), outcome: outcome.kind } as const;
    const leaders = { from: leader === null ? null : basis.leader, to: leader };
    this.log.add({ ...event, at, subject, ...leaders, ...placeOf(command), ...by(person) });
  }

  /** Records the start and every state change of the evacuation that this engine drives. */
  evacuation(run: EvacuationRun | undefined, at: LocalMs): void {
    if (run === undefined) return;
    const { server, state } = run;
    const last = this.#evacuation?.server === server ? this.#evacuation.state.kind : null;
    this.#evacuation = { server, state };
    if (state.kind === last) return;
    const isResumed = state.kind === 'running' && (last === 'paused' || last === 'stopped');
    const kind = isResumed ? 'evacuationGoesOn' : ofEvacuation[state.kind];
    this.log.add({ kind, at, ...serverSubject(server), ...by(personOf(state)) });
  }

  /** Takes over an earlier run's evacuation, whose entries exist already. */
  resumeEvacuation(run: EvacuationRun): void {
    this.#evacuation = run;
  }

  /** Goes on from an earlier run's entries, so that what was down then is listed when it is back. */
  resume(): void {
    for (const [key, row] of unendedEntries(this.log.rows.values()))
      if (row.place?.kind === 'stream') this.#streams.wasDown(row.place.stream);
      else this.#silent.add(key);
  }

  notRunning(from: LocalMs, to: LocalMs): void {
    this.log.add({ kind: 'notRunning', since: from, at: to, subject: '' });
  }

  observe(observation: Observation): void {
    if (observation.kind === 'departure')
      this.log.add({ kind: observation.how, at: observation.at, ...serverSubject(observation.server.name) });
    if (observation.kind === 'advisory') this.#advisory(observation.advisory, observation.at);
  }

  compare(next: ClusterModel, previous: ClusterModel | null): void {
    const at = next.now;
    this.#accounts = next.accounts;
    if (previous && next.link !== previous.link) this.log.add({ kind: 'link', state: next.link, at, subject: '' });
    if (next.metas !== previous?.metas) {
      for (const { domain, leadership } of next.metas.values())
        this.#election('metaElection', domain, leadership, at, { subject: domain, place: { kind: 'meta', domain } });
    }
    if (next.streams !== previous?.streams) {
      for (const [key, stream] of next.streams)
        if (stream.group !== previous?.streams.get(key)?.group)
          this.#election('streamElection', key, stream.group.leadership, at, targetOf(stream));
      this.#forgetDeleted(next.streams);
    }
    this.#streams.compare(next, previous);
    if (next.servers === previous?.servers && this.#silent.size === 0) return;
    for (const [name, server] of next.servers) {
      const before = previous?.servers.get(name);
      if (before) this.#compareServer(server, before, at);
    }
  }

  #forgetDeleted(streams: ReadonlyMap<string, unknown>): void {
    const leaders = this.#leaders.streamElection;
    for (const key of leaders.keys()) if (!streams.has(key)) leaders.delete(key);
  }

  #election(
    kind: 'metaElection' | 'streamElection',
    group: string,
    leadership: Leadership,
    at: LocalMs,
    about: ActivitySubject,
  ): void {
    if (leadership.kind !== 'led') return;
    const from = this.#leaders[kind].get(group);
    this.#leaders[kind].set(group, leadership.by);
    if (from === undefined || from === leadership.by) return;
    this.log.endThread(threadOf(kind, about));
    this.log.add({ kind, at, ...about, from, to: leadership.by });
  }

  #compareServer(server: ServerModel, before: ServerModel, at: LocalMs): void {
    const about = serverSubject(server.name);
    if (before.id !== null && server.id !== null && before.id !== server.id) {
      const versions = before.version === server.version ? {} : { from: before.version, to: server.version };
      this.log.add({ kind: 'restart', at, ...about, ...versions });
    }
    const [was, is] = [before.presence.kind, server.presence.kind];
    if (was === 'answering' && is === 'silent') this.log.add({ kind: 'silence', at, ...about });
    if (is === 'silent') this.#silent.add(server.name);
    // Its state is unknown in between if Conclave's own connection was down.
    if (is === 'answering' && this.#silent.delete(server.name)) this.log.add({ kind: 'return', at, ...about });
  }

  /** Stream and meta group elections are taken from the models instead, which name both leaders. */
  #advisory(advisory: Advisory, at: LocalMs): void {
    if (!this.#seen.add('account' in advisory ? advisory.account : null, advisory.id)) return;
    const repeat = (kind: ClusterEventKind, about: ActivitySubject, rest: { from?: string | null; amount?: number }) =>
      this.log.add({ kind, at, ...about, ...rest }, threadOf(kind, about));
    switch (advisory.kind) {
      case 'leaderElected': {
        if (advisory.consumer === null || isReader(advisory.consumer)) return;
        const about = assetSubject(this.#accounts, advisory);
        this.log.endThread(threadOf('consumerElection', about));
        this.log.add({ kind: 'consumerElection', at, ...about, to: advisory.leader });
        return;
      }
      case 'quorumLost':
        // Each peer reports it every 20 s.
        repeat('quorumLost', assetSubject(this.#accounts, advisory), {});
        return;
      case 'assetEvent':
        repeat(advisory.event, assetSubject(this.#accounts, advisory), { from: advisory.why });
        return;
      case 'serverRemoved':
        this.log.add({ kind: 'serverRemoved', at, subject: advisory.server ?? '' });
        return;
      case 'outOfStorage':
        repeat('outOfStorage', serverSubject(advisory.server), {});
        return;
      case 'apiLimitReached':
        repeat('apiLimitReached', serverSubject(advisory.server), { amount: advisory.dropped });
        return;
      case 'metaRescue': {
        const votes = { from: String(advisory.votes.before), to: String(advisory.votes.now) };
        this.log.add({ kind: 'metaRescue', at, ...serverSubject(advisory.server), ...votes });
        return;
      }
      case 'metaLeaderElected':
      case 'assetChanged':
      case 'other':
        return;
    }
  }
}

function by(person: string | undefined): Pick<ActivityRow, 'person'> {
  return person === undefined ? {} : { person };
}

function placeOf(command: Command): Partial<Pick<ActivityRow, 'place' | 'account'>> {
  if ('consumer' in command) return { place: { kind: 'consumer', consumer: command.consumer } };
  if ('stream' in command) return { place: { kind: 'stream', stream: command.stream } };
  if ('account' in command) return { account: command.account };
  return 'server' in command ? { place: { kind: 'server', server: command.server } } : {};
}
