import type { ActivityEvent, ActivityRow, ClusterEventKind } from '../domain/actions/audit/activity';
import { actionNameOf } from '../domain/actions/commands/action-name';
import type { Outcome, Plan } from '../domain/actions/commands/command';
import { subjectOf } from '../domain/actions/commands/subject';
import type { EvacuationRun, EvacuationRunState } from '../domain/actions/evacuation/evacuation';
import {
  consumerKey,
  domainName,
  streamKey,
  type AccountId,
  type ServerName,
  type StreamName,
} from '../domain/base/ids';
import type { LocalMs } from '../domain/base/time';
import type { ClusterModel, Presence } from '../domain/cluster/model/cluster-model';
import type { Leadership } from '../domain/cluster/raft/leadership';
import type { Advisory, Observation } from '../domain/replies/observation';

/** Maximum entries in the timeline: this many about streams and consumers, and as many others. */
export const maxEntries = 500;

/** One crash causes thousands of events of streams and consumers, which must not displace the crash itself. */
function isAboutAsset({ kind, place }: ActivityRow): boolean {
  return place?.kind === 'stream' || place?.kind === 'consumer' || electionKinds.includes(kind);
}

type ActivityTarget = ActivityRow['place'];

const electionKinds: readonly ActivityRow['kind'][] = ['quorumLost', 'streamElection', 'consumerElection'];

/** Repeated events collapse into one entry, until the same subject has a different event from the same group. */
const relatedKinds: readonly (readonly ActivityRow['kind'][])[] = [
  electionKinds,
  ['backupBegun', 'backupEnded', 'backupFailed'],
  ['restoreBegun', 'restoreEnded'],
  ['consumerPaused', 'consumerResumed'],
  ['clientPinned', 'clientUnpinned'],
];

const ofEvacuation: Readonly<Record<EvacuationRunState['kind'], ClusterEventKind>> = {
  running: 'evacuationBegun',
  paused: 'evacuationPaused',
  stopped: 'evacuationStopped',
  cancelling: 'evacuationCancelling',
  cancelled: 'evacuationCancelled',
  ended: 'evacuationEnded',
};

/** The timeline: changes from one model to the next, and the servers' advisories. */
export class Activity {
  #rows: ReadonlyMap<string, ActivityRow> = new Map();
  /** The last leader of each group, so that an election names both leaders even after a leaderless period. */
  readonly #leaders = { metaElection: new Map<string, string>(), streamElection: new Map<string, string>() };
  readonly #seen = new Set<string>();
  /** The last recorded evacuation state. */
  #evacuation: Pick<EvacuationRun, 'server' | 'state'> | null = null;
  /** For account names: in operator mode, advisories contain keys. */
  #accounts: ClusterModel['accounts'] = new Map();
  #next = 0;
  #runningSince = 0;

  get rows(): ReadonlyMap<string, ActivityRow> {
    return this.#rows;
  }

  add(
    kind: ClusterEventKind,
    at: LocalMs,
    subject: string,
    from: string | null,
    to: string | null,
    place: ActivityTarget = null,
  ): void {
    this.#append([this.#row({ kind }, at, subject, from, to, place)]);
  }

  /** Records an action's outcome. A verified step-down also names both leaders. */
  action({ command, basis }: Pick<Plan, 'command' | 'basis'>, outcome: Outcome, at: LocalMs): void {
    const { account, names } = subjectOf(command);
    const subject = (account === null ? names : [this.#accountName(account), ...names]).join('/');
    const leader = outcome.kind === 'verified' && outcome.result.kind === 'leads' ? outcome.result.leader : null;
    const event = { kind: 'action', action: actionNameOf(command), outcome: outcome.kind } as const;
    this.#append([this.#row(event, at, subject, leader === null ? null : basis.leader, leader, null)]);
  }

  /** Records the start and every state change of the evacuation that this engine drives. */
  evacuation(run: EvacuationRun | undefined, at: LocalMs): void {
    if (run === undefined) return;
    const { server, state } = run;
    const last = this.#evacuation?.server === server ? this.#evacuation.state.kind : null;
    this.#evacuation = { server, state };
    if (state.kind === last) return;
    const isResumed = state.kind === 'running' && (last === 'paused' || last === 'stopped');
    this.add(isResumed ? 'evacuationGoesOn' : ofEvacuation[state.kind], at, server, null, null, placeOf(server));
  }

  /** Puts the entries of an earlier run, oldest first, before this run's. */
  restore(earlier: readonly ActivityRow[]): void {
    this.#keep([...earlier.map((row) => ({ ...row, id: this.#newId() })), ...this.#rows.values()]);
  }

  /** Takes over an earlier run's evacuation, whose entries exist already. */
  resumeEvacuation(run: EvacuationRun): void {
    this.#evacuation = run;
  }

  notRunning(from: LocalMs, to: LocalMs): void {
    this.#runningSince = to;
    this.#append([{ ...this.#row({ kind: 'notRunning' }, to, '', null, null, null), since: from }]);
  }

  observe(observation: Observation): void {
    if (observation.kind === 'departure') {
      const { how, at, server } = observation;
      this.add(how, at, server.name, null, null, placeOf(server.name));
    }
    if (observation.kind === 'advisory') this.#advisory(observation.advisory, observation.at);
  }

  compare(next: ClusterModel, previous: ClusterModel | null): void {
    this.#accounts = next.accounts;
    const rows: ActivityRow[] = [];
    if (previous && next.link !== previous.link)
      rows.push(this.#row({ kind: 'link', state: next.link }, next.now, '', null, null, null));
    if (next.metas !== previous?.metas) {
      for (const { domain, leadership } of next.metas.values()) {
        const place = { kind: 'meta', domain } as const;
        this.#election(rows, 'metaElection', domain, domain, leadership, next.now, place);
      }
    }
    if (next.streams !== previous?.streams) {
      for (const [key, stream] of next.streams) {
        if (stream.group === previous?.streams.get(key)?.group) continue;
        const subject = `${stream.accountName}/${stream.name}`;
        const place = { kind: 'stream', stream: key } as const;
        this.#election(rows, 'streamElection', key, subject, stream.group.leadership, next.now, place);
      }
      this.#forgetDeleted(next.streams);
    }
    if (previous && next.servers !== previous.servers) this.#presences(rows, next, previous);
    this.#append(rows);
  }

  #forgetDeleted(streams: ReadonlyMap<string, unknown>): void {
    const leaders = this.#leaders.streamElection;
    if (leaders.size > streams.size) for (const key of leaders.keys()) if (!streams.has(key)) leaders.delete(key);
  }

  #election(
    rows: ActivityRow[],
    kind: 'metaElection' | 'streamElection',
    group: string,
    subject: string,
    leadership: Leadership,
    now: LocalMs,
    place: ActivityTarget,
  ): void {
    if (leadership.kind !== 'led') return;
    const before = this.#leaders[kind].get(group);
    this.#leaders[kind].set(group, leadership.by);
    if (before !== undefined && before !== leadership.by)
      rows.push(this.#row({ kind }, now, subject, before, leadership.by, place));
  }

  #presences(rows: ActivityRow[], next: ClusterModel, previous: ClusterModel): void {
    for (const [name, server] of next.servers) {
      const before = previous.servers.get(name);
      if (!before) continue;
      if (before.id !== null && server.id !== null && before.id !== server.id) {
        const [from, to] = before.version === server.version ? [null, null] : [before.version, server.version];
        rows.push(this.#row({ kind: 'restart' }, next.now, name, from, to, placeOf(name)));
      }
      const kind = change(before.presence, server.presence);
      if (kind) rows.push(this.#row({ kind }, next.now, name, null, null, placeOf(name)));
    }
  }

  /** Stream and meta group elections are taken from the models instead, which name both leaders. */
  #advisory(advisory: Advisory, at: LocalMs): void {
    if (this.#seen.has(advisory.id)) return;
    this.#seen.add(advisory.id);
    if (this.#seen.size > 4 * maxEntries) this.#seen.clear();
    switch (advisory.kind) {
      case 'leaderElected':
        if (advisory.consumer !== null)
          this.add('consumerElection', at, this.#pathOf(advisory), null, advisory.leader, assetPlace(advisory));
        return;
      case 'quorumLost':
        this.#again('quorumLost', at, this.#pathOf(advisory), assetPlace(advisory));
        return;
      case 'assetEvent':
        this.#again(advisory.event, at, this.#pathOf(advisory), assetPlace(advisory), advisory.why);
        return;
      case 'serverRemoved':
        this.add('serverRemoved', at, advisory.server ?? '', null, null);
        return;
      case 'outOfStorage':
      case 'apiLimitReached':
        this.#again(advisory.kind, at, advisory.server, placeOf(advisory.server));
        return;
      case 'metaRescue': {
        const { server, votes } = advisory;
        this.add('metaRescue', at, server, String(votes.before), String(votes.now), placeOf(server));
        return;
      }
      case 'metaLeaderElected':
      case 'assetChanged':
      case 'other':
        return;
    }
  }

  #accountName(account: AccountId): string {
    return this.#accounts.get(account)?.name ?? account;
  }

  #pathOf({ account, stream, consumer }: OfAsset): string {
    const name = account === null ? '' : this.#accountName(account);
    return [name, stream, ...(consumer === null ? [] : [consumer])].join('/');
  }

  /**
   * Collapses repeats into one entry: each peer reports a lost quorum every 20 s, and a rejected message is
   * redelivered.
   */
  #again(kind: ClusterEventKind, at: LocalMs, subject: string, place: ActivityTarget, why: string | null = null): void {
    const related = relatedKinds.find((kinds) => kinds.includes(kind)) ?? [kind];
    const last = [...this.#rows.values()].findLast((row) => row.subject === subject && related.includes(row.kind));
    // An entry must not span a time in which nobody counted.
    if (last?.kind !== kind || last.at < this.#runningSince) {
      this.add(kind, at, subject, why, null, place);
      return;
    }
    const rows = new Map(this.#rows);
    rows.delete(last.id);
    this.#rows = rows.set(last.id, { ...last, at, times: last.times + 1, from: why });
  }

  #row(
    event: ActivityEvent,
    at: LocalMs,
    subject: string,
    from: string | null,
    to: string | null,
    place: ActivityTarget,
  ): ActivityRow {
    return { id: this.#newId(), at, times: 1, since: at, ...event, subject, from, to, place };
  }

  #newId(): string {
    this.#next += 1;
    return String(this.#next);
  }

  #append(rows: readonly ActivityRow[]): void {
    if (rows.length > 0) this.#keep([...this.#rows.values(), ...rows]);
  }

  #keep(rows: readonly ActivityRow[]): void {
    const room = { assets: maxEntries, others: maxEntries };
    const kept = rows.toReversed().filter((row) => (room[isAboutAsset(row) ? 'assets' : 'others'] -= 1) >= 0);
    this.#rows = new Map(kept.reverse().map((row) => [row.id, row]));
  }
}

function change(before: Presence, after: Presence): 'silence' | 'return' | null {
  if (after.kind === 'silent' && before.kind === 'answering') return 'silence';
  return after.kind === 'answering' && before.kind === 'silent' ? 'return' : null;
}

type OfAsset = Extract<Advisory, { readonly stream: StreamName }>;

function assetPlace({ domain = domainName(''), account, stream, consumer }: OfAsset): ActivityTarget {
  if (account === null) return null;
  const key = streamKey(domain, account, stream);
  return consumer === null
    ? { kind: 'stream', stream: key }
    : { kind: 'consumer', consumer: consumerKey(key, consumer) };
}

function placeOf(server: ServerName): ActivityTarget {
  return { kind: 'server', server };
}
