import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import {
  evacuationClusterOf,
  progressOf,
  type EvacuationAlarm,
  type EvacuationRequest,
  type EvacuationRow,
  type EvacuationRun,
  type EvacuationRunState,
} from '#domain/actions/evacuation/evacuation.ts';
import { nextStep } from '#domain/actions/evacuation/next-step.ts';
import { evacuation, isMovingOff } from '#domain/actions/evacuation/plan.ts';
import { isMoving } from '#domain/actions/maintenance/decommission.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import { Runner, type RunKind, type StepOutcome } from '#domain/runs/runner.ts';
import { invariant } from '#lib/invariant.ts';
import { sleep } from '#lib/waiting.ts';
import { cancelIfLeaderless, isFailure, nothingToCancel, runWithLockHeld } from './evacuation-send.ts';
import { actingFor } from './interlock/audited.ts';
import { asStepOf } from './interlock/interlock.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';

/** Between two looks at the model (ms). */
const tick: DurationMs = 500;
/** A hidden page does not poll streams, so the run reads moving streams itself at this interval (ms). */
const rereadAfter: DurationMs = 2500;
/** Maximum attempts at a step that was aborted before sending because the state had changed. */
const maxAborts = 5;
/** Placement is polled every 5 to 15 s while the page is visible. After this long (ms), polling has stopped. */
const pollingStoppedAfter: DurationMs = 16_000;
/** An alarm that lasts this long (ms) stops the evacuation. A slow server, an election or a reconnect is over sooner. */
const alarmGracePeriod: DurationMs = 20_000;

/** Supplies the runner with the steps of one evacuation. Each is an ordinary action, and moves go on side by side. */
export class RunningEvacuation {
  readonly runner: Runner;
  /** The audit log names whoever asked last, for all that is sent from then on. */
  #person: string | undefined;
  #alarm: EvacuationAlarm | null = null;
  #calmAt = 0;
  #readAt = 0;
  readonly #moves = new Set<Promise<void>>();
  /** By stream, or by the kind of a request for the whole server. */
  readonly #aborts = new Map<string, number>();

  constructor(
    private readonly deps: RunDeps,
    public record: EvacuationRun,
  ) {
    const kind: RunKind = {
      step: (signal) => this.#step(signal),
      undo: (signal) => this.#cancelMoves(signal),
      progress: () => progressOf(this.record, deps.model()),
      holds: () => this.record.sent,
      canPause: true,
      onState: () => this.#change({ state: this.#state() }),
    };
    this.runner = new Runner(kind, deps, 'paused');
  }

  /** Also after a pause, until the moves that it has begun have their outcomes. */
  get isBusy(): boolean {
    return phaseOfRun(this.runner) === 'active' || this.#moves.size > 0;
  }

  async idle(): Promise<void> {
    while (this.isBusy) await Promise.all([this.runner.ended, ...this.#moves]);
  }

  readonly pause = (person: string | undefined): void => {
    if (this.runner.pause) this.#person = person;
    this.runner.pause?.();
  };

  /** Starts, resumes or cancels it. */
  goOn(request: Exclude<EvacuationRequest, { kind: 'pause' }>, person: string | undefined): void {
    const isActive = phaseOfRun(this.runner) === 'active';
    if (isActive && request.kind === 'start') return;
    this.#person = person;
    this.#alarm = null;
    this.#calmAt = this.deps.clock.now();
    this.#aborts.clear();
    // Leaders move around, so step-downs before a pause do not count against those after it.
    if (request.kind === 'start') this.#change({ pace: request.pace, stepDowns: 0 });
    // What was never sent gets another try.
    this.#change({ failed: this.record.failed.filter(({ outcome }) => outcome.kind !== 'aborted') });
    if (isActive) this.runner.cancel();
    else void this.runner.start(person, request.kind === 'start' ? 'running' : 'cancelling');
  }

  async #step(signal: AbortSignal): Promise<StepOutcome> {
    if (this.#alarm !== null) return 'stopped';
    const { clock } = this.deps;
    const { cluster, known } = this.#look();
    const next = nextStep(cluster, known, this.record);
    if (next.kind === 'end') return 'done';
    if (next.kind !== 'stop') this.#calmAt = clock.now();
    else if (clock.now() - this.#calmAt >= alarmGracePeriod) this.#alarm = next.alarm;
    if (next.kind === 'stepDown') await this.#stepDown();
    if (next.kind === 'moveAll') await this.#moveAll();
    for (const stream of next.kind === 'move' ? next.streams : []) {
      const move = this.#move(stream).finally(() => this.#moves.delete(move));
      this.#moves.add(move);
    }
    await Promise.race([sleep(clock, tick, signal), ...this.#moves]);
    await this.#reread();
    return this.#alarm === null ? 'more' : 'stopped';
  }

  /** The model shows the result: the leader is checked before each step. */
  async #stepDown(): Promise<void> {
    const { domain, stepDowns } = this.record;
    this.#change({ stepDowns: stepDowns + 1 });
    const outcome = await runWithLockHeld(this.#acting(), { kind: 'metaStepDown', domain, preferred: null });
    if (await this.#mayRetry('stepDown', outcome)) this.#change({ stepDowns });
    else if (outcome.kind === 'aborted') this.#alarm = { kind: 'requestFailed', outcome };
  }

  async #moveAll(): Promise<void> {
    const { server, domain } = this.record;
    this.#change({ askedAll: true });
    const outcome = await this.#send(this.#acting(), { kind: 'serverEvacuate', server, domain });
    if (outcome === null) return;
    if (await this.#mayRetry('moveAll', outcome)) this.#change({ askedAll: false });
    else if (isFailure(outcome)) this.#alarm = { kind: 'requestFailed', outcome };
  }

  async #move(stream: StreamKey): Promise<void> {
    const deps = this.#acting();
    this.#change({ sent: [...this.record.sent, stream] });
    try {
      const moved = await this.#send(deps, { kind: 'streamMove', stream, from: this.record.server });
      const outcome = moved && (await cancelIfLeaderless(deps, stream, moved));
      if (outcome && !(await this.#mayRetry(stream, outcome)) && isFailure(outcome)) this.#fail(stream, outcome);
    } finally {
      this.#change({ sent: this.record.sent.filter((key) => key !== stream) });
    }
  }

  /** Waits until the data has been compared. `null`: the run is being cancelled, and only the finding reports a loss. */
  async #send(deps: RunDeps, command: Command): Promise<Outcome | null> {
    let isCalledOff = false;
    const check = () => (isCalledOff ||= this.runner.state === 'cancelling');
    const outcome = await deps.peerChanges.finish(deps, command, await runWithLockHeld(deps, command, check), check);
    return check() ? null : outcome;
  }

  /** If nothing was sent, waits a moment so that the next step is decided from fresh state. */
  async #mayRetry(what: string, { kind }: Outcome): Promise<boolean> {
    if (kind !== 'aborted') return false;
    const aborts = (this.#aborts.get(what) ?? 0) + 1;
    this.#aborts.set(what, aborts);
    await sleep(this.deps.clock, tick);
    return aborts < maxAborts;
  }

  /** Also the moves that an earlier page has begun. The model may not show the latest yet, so it reads first. */
  async #cancelMoves(signal: AbortSignal): Promise<StepOutcome> {
    const cancelled = new Set<StreamKey>();
    const refusedAt = new Map<StreamKey, number>();
    const cancel = async (stream: StreamKey) => {
      const outcome = await runWithLockHeld(this.#acting(), { kind: 'streamCancelMove', stream });
      const now = this.deps.clock.now();
      if (nothingToCancel(outcome) && now - refusedAt.getOrInsert(stream, now) < alarmGracePeriod) return;
      if (!nothingToCancel(outcome)) cancelled.add(stream);
      const row = this.deps.model()?.streams.get(stream);
      if (isFailure(outcome) && row && isMovingOff(row, this.record.server)) this.#fail(stream, outcome);
    };
    const moving = () => keysOf(this.#look().known.rows.filter(({ phase }) => phase.kind === 'moves'));
    while (!signal.aborted && this.#alarm === null) {
      const open = moving();
      const isQuiet = open.length === 0 && this.#moves.size === 0;
      await this.#read(isQuiet ? this.record.streams : open);
      if (isQuiet && moving().length === 0) return 'done';
      await Promise.all(open.filter((stream) => !cancelled.has(stream)).map(cancel));
      await sleep(this.deps.clock, tick, signal);
    }
    return 'stopped';
  }

  #fail(stream: StreamKey, outcome: Outcome): void {
    this.#alarm = { kind: 'moveFailed', stream };
    this.#change({ failed: [...this.record.failed, { stream, outcome }] });
    // Its next step stops a run that is paused.
    const { runner } = this;
    void runner.ended.then(() => (runner.state === 'paused' ? runner.start(this.#person, 'running') : undefined));
  }

  #look() {
    const model = this.deps.model();
    invariant(model !== null, 'a server to evacuate comes from the model');
    const cluster = evacuationClusterOf(model);
    const known = evacuation(cluster, this.record.server, this.record.domain, this.record);
    const streams = [...new Set([...this.record.streams, ...keysOf(known.rows)])];
    if (streams.length > this.record.streams.length) this.#change({ streams });
    return { model, cluster, known };
  }

  /** Reads the moving streams that no action is reading, or all remaining streams if polling has stopped. */
  async #reread(): Promise<void> {
    const now = this.deps.clock.now();
    if (now - this.#readAt < rereadAfter) return;
    this.#readAt = now;
    const { model, known } = this.#look();
    const isPolled = now - (model.rounds.get('placement')?.endedAt ?? 0) < pollingStoppedAfter;
    const open = keysOf(known.rows.filter((row) => isMoving(row) || !isPolled));
    await this.#read(open.filter((stream) => !this.record.sent.includes(stream)));
  }

  async #read(streams: readonly StreamKey[]): Promise<void> {
    for (const account of new Set(streams.map((key) => streamPlace(key).account)))
      await this.deps.read({ kind: 'account', account });
  }

  #acting(): RunDeps {
    return actingFor(asStepOf(this.deps, this.runner), this.#person);
  }

  #state(): EvacuationRunState {
    const { state } = this.runner;
    if (state === 'done' || state === 'cancelled') return { kind: state === 'done' ? 'ended' : state };
    if (state === 'stopped') return { kind: state, alarm: this.#alarm ?? { kind: 'linkNotLive' } };
    const kind = state === 'running' || state === 'cancelling' ? state : 'paused';
    return this.#person === undefined ? { kind } : { kind, person: this.#person };
  }

  #change(change: Partial<EvacuationRun>): void {
    this.record = { ...this.record, ...change };
  }
}

function keysOf(rows: readonly EvacuationRow[]): readonly StreamKey[] {
  return rows.map(({ stream }) => stream.key);
}
