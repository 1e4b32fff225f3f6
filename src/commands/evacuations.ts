import { isMoving } from '#domain/actions/maintenance/decommission.ts';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import {
  evacuationClusterOf,
  personOf,
  type EvacuationAlarm,
  type EvacuationRefusal,
  type EvacuationRequest,
  type EvacuationRow,
  type EvacuationRun,
  type EvacuationRunState,
} from '#domain/actions/evacuation/evacuation.ts';
import { alarmIn, nextStep } from '#domain/actions/evacuation/next-step.ts';
import { evacuation, isMovingOff } from '#domain/actions/evacuation/plan.ts';
import { streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { invariant } from '#lib/invariant.ts';
import { sleep } from '#lib/waiting.ts';
import { cancelIfLeaderless, isFailure, nothingToCancel, runWithLockHeld } from './evacuation-send.ts';
import { actingFor } from './interlock/audited.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';

/** Interval between checks of the model (ms). */
const tick: DurationMs = 500;
/** A hidden page does not poll streams, so the driver re-reads moving streams itself at this interval (ms). */
const rereadAfter: DurationMs = 2500;
/** Maximum attempts at a step that was aborted before sending because the state had changed. */
const maxAborts = 5;
/** Placement is polled every 5 to 15 s while the page is visible. After this long (ms), polling has stopped. */
const pollingStoppedAfter: DurationMs = 16_000;
/**
 * An alarm that lasts this long (ms) stops the evacuation for good. A slow server, an election or a reconnect is over
 * sooner. No new step starts in the meantime.
 */
const alarmGracePeriod: DurationMs = 20_000;

type EvacuationTarget = Pick<EvacuationRun, 'server' | 'domain'>;

/**
 * Drives the evacuation of one server as individual moves, each through the full action pipeline. Holds the peer-change
 * lock from the first move until the evacuation is done, paused or stopped by an alarm.
 */
export class EvacuationDriver {
  readonly #deps: RunDeps;
  /** Abort counts by stream, or by server-wide request. */
  readonly #aborts = new Map<StreamKey | 'evacuate' | 'stepDown', number>();
  readonly #readAt = new Map<AccountId, LocalMs>();
  /** Moves that are no longer awaited. */
  readonly #calledOff = new Set<StreamKey>();
  /** Moves whose cancellation was requested. It is only repeated if nothing was sent. */
  readonly #cancelRequested = new Set<StreamKey>();
  /** The streams have been re-read since the last move stopped. */
  #confirmed = false;
  #run: EvacuationRun | null = null;
  #driving = false;
  #ended = false;
  /** A request that is not about a single stream is in flight. */
  #single = false;
  #alarmedAt: LocalMs | null = null;
  #wake: () => void = () => undefined;

  constructor(deps: RunDeps) {
    this.#deps = deps;
  }

  get run(): EvacuationRun | null {
    return this.#run;
  }

  stop(): void {
    this.#ended = true;
    this.#wake();
  }

  /** `earlier`: the evacuation that the service left unfinished when it last stopped. */
  async ask(
    request: EvacuationRequest,
    person?: string,
    earlier: EvacuationRun | null = null,
  ): Promise<EvacuationRefusal | null> {
    const by = person === undefined ? {} : { person };
    if (request.kind === 'pause') {
      if (this.#run?.state.kind === 'running') this.#become({ kind: 'paused', ...by });
      return null;
    }
    if (this.#deps.isReadOnly()) return { kind: 'readOnly' };
    const latest = this.#run ?? earlier;
    const same = latest?.server === request.server && latest.domain === request.domain;
    if (this.#driving && !same) return { kind: 'anotherRunning' };
    const known = same ? latest : null;
    if (request.kind === 'cancel') {
      this.#calledOff.clear();
      this.#cancelRequested.clear();
      this.#confirmed = false;
      return this.#begin({ ...(known ?? this.#newRun(request)), state: { kind: 'cancelling', ...by } });
    }
    const alarm = this.#alarm(request);
    if (alarm !== null) return alarm;
    const isOver = known === null || known.state.kind === 'ended' || known.state.kind === 'cancelled';
    this.#aborts.clear();
    this.#alarmedAt = null;
    // Leaders move around, so step-downs before a pause do not count against those after it.
    const run = { ...(isOver ? this.#newRun(request) : known), pace: request.pace, stepDowns: 0 };
    return this.#begin({ ...run, state: { kind: 'running', ...by } });
  }

  #alarm({ server, domain }: EvacuationTarget): EvacuationAlarm | null {
    const model = this.#deps.model();
    if (model === null) return { kind: 'linkNotLive' };
    if (model.servers.get(server)?.presence.kind !== 'answering') return { kind: 'serverSilent', server };
    const cluster = evacuationClusterOf(model);
    const { rows } = evacuation(cluster, server, domain, null);
    return alarmIn(cluster, domain, new Set(rows.filter(isMoving).map(keyOf)));
  }

  #newRun({ server, domain }: EvacuationTarget): EvacuationRun {
    const startedAt = this.#deps.clock.now();
    const nothing = { streams: [], sent: [], failed: [], stepDowns: 0, askedAll: false };
    return { server, domain, pace: 'paced', state: { kind: 'running' }, startedAt, ...nothing };
  }

  /** Takes the lock unless it is already held. */
  async #begin(run: EvacuationRun): Promise<EvacuationRefusal | null> {
    if (this.#driving) {
      this.#run = run;
      this.#wake();
      return null;
    }
    return new Promise((resolve, reject) => {
      const drive = async () => {
        this.#run = run;
        resolve(null);
        await this.#drive();
        return true;
      };
      this.#deps.exclusively(drive).then((ran) => {
        if (ran === null) resolve({ kind: 'anotherRunning' });
      }, reject);
    });
  }

  async #drive(): Promise<void> {
    this.#driving = true;
    try {
      while (!this.#ended && this.#isBusy()) {
        this.#act();
        if (!this.#isBusy()) return;
        await this.#pause();
        await this.#reread();
      }
    } finally {
      this.#driving = false;
    }
  }

  /** Stays true after a pause until all sent requests have finished. */
  #isBusy(): boolean {
    const { state, sent } = this.#run ?? { state: { kind: 'ended' }, sent: [] };
    return state.kind === 'running' || state.kind === 'cancelling' || sent.length > 0 || this.#single;
  }

  #act(): void {
    const model = this.#deps.model();
    if (!model) return;
    const cluster = evacuationClusterOf(model);
    const { server, domain, streams, state } = this.#known;
    const now = evacuation(cluster, server, domain, this.#known);
    const keys = [...new Set([...streams, ...now.rows.map(keyOf)])];
    if (keys.length > streams.length) this.#change({ streams: keys });
    if (state.kind === 'cancelling') {
      this.#cancelMoves(now.rows.filter(({ phase }) => phase.kind === 'moves').map(keyOf));
      return;
    }
    if (state.kind !== 'running' || this.#single) return;
    const step = nextStep(cluster, now, this.#known);
    if (step.kind !== 'stop') this.#alarmedAt = null;
    switch (step.kind) {
      case 'move':
        for (const stream of step.streams) this.#follow(this.#move(stream));
        return;
      case 'moveAll': {
        this.#follow(this.#moveAll());
        return;
      }
      case 'stepDown': {
        this.#follow(this.#stepDown());
        return;
      }
      case 'stop': {
        if (this.#holds()) this.#become({ kind: 'stopped', alarm: step.alarm });
        return;
      }
      case 'end': {
        this.#become({ kind: 'ended' });
        return;
      }
      case 'wait':
        return;
    }
  }

  #holds(): boolean {
    const now = this.#deps.clock.now();
    this.#alarmedAt ??= now;
    return now - this.#alarmedAt >= alarmGracePeriod;
  }

  async #move(stream: StreamKey): Promise<void> {
    const { server: from, sent } = this.#known;
    this.#change({ sent: [...sent, stream] });
    const isCancelled = () => this.#calledOff.has(stream);
    const deps = this.#acting;
    const moved = await this.#send({ kind: 'streamMove', stream, from }, isCancelled);
    const outcome = isCancelled() ? moved : await cancelIfLeaderless(deps, stream, moved);
    const shouldRetry = !isCancelled() && (await this.#shouldRetry(stream, outcome));
    this.#change({ sent: this.#known.sent.filter((key) => key !== stream) });
    if (!isCancelled() && !shouldRetry && isFailure(outcome)) this.#fail(stream, outcome);
  }

  async #moveAll(): Promise<void> {
    const { server, domain } = this.#known;
    this.#single = true;
    this.#change({ askedAll: true });
    const outcome = await this.#send({ kind: 'serverEvacuate', server, domain });
    const shouldRetry = await this.#shouldRetry('evacuate', outcome);
    this.#single = false;
    if (shouldRetry) this.#change({ askedAll: false });
    else if (isFailure(outcome)) this.#requestFailed(outcome);
  }

  /** Waits until the data has been compared. After a cancellation, only the finding reports a loss. */
  async #send(command: Command, isCancelled?: () => boolean): Promise<Outcome> {
    const deps = this.#acting;
    const outcome = await runWithLockHeld(deps, command, isCancelled);
    return deps.peerChanges.finish(
      deps,
      command,
      outcome,
      () => this.#ended || this.#known.state.kind.startsWith('cancel'),
    );
  }

  /** The model shows the result: the leader is checked before each step. */
  async #stepDown(): Promise<void> {
    this.#single = true;
    this.#change({ stepDowns: this.#known.stepDowns + 1 });
    const outcome = await runWithLockHeld(this.#acting, {
      kind: 'metaStepDown',
      domain: this.#known.domain,
      preferred: null,
    });
    const shouldRetry = await this.#shouldRetry('stepDown', outcome);
    this.#single = false;
    if (shouldRetry) this.#change({ stepDowns: this.#known.stepDowns - 1 });
    else if (outcome.kind === 'aborted') this.#requestFailed(outcome);
  }

  #requestFailed(outcome: Outcome): void {
    if (this.#known.state.kind === 'running')
      this.#become({ kind: 'stopped', alarm: { kind: 'requestFailed', outcome } });
  }

  /** If nothing was sent, waits a moment so that the next step is decided from fresh state. */
  async #shouldRetry(what: StreamKey | 'evacuate' | 'stepDown', { kind }: Outcome): Promise<boolean> {
    if (kind !== 'aborted') return false;
    const aborts = (this.#aborts.get(what) ?? 0) + 1;
    this.#aborts.set(what, aborts);
    await sleep(this.#deps.clock, tick);
    return aborts < maxAborts;
  }

  #cancelMoves(moving: readonly StreamKey[]): void {
    for (const stream of moving) this.#calledOff.add(stream);
    for (const stream of moving) if (!this.#cancelRequested.has(stream)) this.#follow(this.#cancel(stream));
    if (moving.length > 0) this.#confirmed = false;
    else if (this.#confirmed) this.#become({ kind: 'cancelled' });
    else if (this.#known.sent.length === 0 && !this.#single) this.#follow(this.#confirm());
  }

  async #cancel(stream: StreamKey): Promise<void> {
    this.#cancelRequested.add(stream);
    const deps = this.#acting;
    // The model does not show a request that was just sent.
    await deps.read({ kind: 'account', account: streamPlace(stream).account });
    const outcome = await runWithLockHeld(deps, { kind: 'streamCancelMove', stream });
    if (nothingToCancel(outcome)) {
      // Without a connection the attempt fails immediately, so wait before the next one.
      await sleep(this.#deps.clock, tick);
      this.#cancelRequested.delete(stream);
    } else if (isFailure(outcome) && this.#isLeaving(stream)) this.#fail(stream, outcome);
  }

  #isLeaving(stream: StreamKey): boolean {
    const row = this.#deps.model()?.streams.get(stream);
    return row !== undefined && isMovingOff(row, this.#known.server);
  }

  /** The last request may have taken effect since the last read. */
  async #confirm(): Promise<void> {
    this.#single = true;
    const accounts = new Set(this.#known.streams.map((key) => streamPlace(key).account));
    for (const account of accounts) await this.#deps.read({ kind: 'account', account });
    this.#confirmed = true;
    this.#single = false;
  }

  #fail(stream: StreamKey, outcome: Outcome): void {
    this.#change({ failed: [...this.#known.failed, { stream, outcome }] });
    this.#become({ kind: 'stopped', alarm: { kind: 'moveFailed', stream } });
  }

  /**
   * Re-reads the accounts of moving streams that no command is reading, or of all remaining streams if polling has
   * stopped.
   */
  async #reread(): Promise<void> {
    const now = this.#deps.clock.now();
    const model = this.#deps.model();
    if (!model || this.#ended) return;
    const { server, domain, sent } = this.#known;
    const { rows } = evacuation(evacuationClusterOf(model), server, domain, this.#known);
    const isPolled = now - (model.rounds.get('placement')?.endedAt ?? 0) < pollingStoppedAfter;
    const open = rows.filter((row) => !sent.includes(row.stream.key) && (isMoving(row) || !isPolled));
    for (const account of new Set(open.map(({ stream }) => stream.account))) {
      if (now - (this.#readAt.get(account) ?? 0) < rereadAfter) continue;
      this.#readAt.set(account, now);
      await this.#deps.read({ kind: 'account', account });
    }
  }

  /** Read when a step begins: by its end, someone else may have paused or cancelled. */
  get #acting(): RunDeps {
    return actingFor(this.#deps, personOf(this.#known.state));
  }

  get #known(): EvacuationRun {
    invariant(this.#run !== null, 'what is driven has begun');
    return this.#run;
  }

  #follow(work: Promise<void>): void {
    void work.finally(() => this.#wake());
  }

  #pause(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.#deps.clock.after(tick, resolve);
    });
  }

  #become(state: EvacuationRunState): void {
    this.#change({ state });
  }

  #change(change: Partial<EvacuationRun>): void {
    if (this.#run) this.#run = { ...this.#run, ...change };
  }
}

function keyOf({ stream }: EvacuationRow): StreamKey {
  return stream.key;
}
