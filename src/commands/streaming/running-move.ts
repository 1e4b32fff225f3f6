import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { serverLimits } from '#domain/config/stream/context.ts';
import { phaseOfRun, type RunState } from '#domain/runs/run.ts';
import { Runner, type RunKind, type StepOutcome } from '#domain/runs/runner.ts';
import { blockedIn, unswitched } from '#domain/streaming/move/hindrances.ts';
import type { MovePlan, MoveReport, MoveRun, SwitchError } from '#domain/streaming/move/move.ts';
import { paceOf, withSample, type PaceSample } from '#domain/streaming/move/pace.ts';
import { sleep } from '#lib/waiting.ts';
import { ChannelMove } from './channel-move.ts';
import { inParallel, sourceSilent, twoActive, type MoveContext } from './context.ts';
import { makePlan } from './make-plan.ts';
import { roomOf } from './read-target.ts';
import { switchOver } from './switch-over.ts';
import { probeAckPending } from './temporary-consumer.ts';

/** Between rounds once the copy has caught up, or while nothing can be copied (ms). */
const roundPause: DurationMs = 1000;
const maxRoundPause: DurationMs = 5000;
/** Between plans, which show what has come in the way of the switch (ms). Longer if they take long. */
const planPause: DurationMs = 10_000;
const sampleEvery: DurationMs = 500;
const ends: Partial<Record<RunState, MoveRun['phase']>> = { done: 'switched', stopped: 'failed' };

/** One run of a move: rounds of copying, until it is paused or switched. */
export class RunningMove {
  readonly runner: Runner;
  readonly #context: MoveContext;
  /** Cuts the pause after a round short. */
  #woken = new AbortController();
  readonly #moves = new Map<string, ChannelMove>();
  readonly #startedAt: LocalMs;
  #endedAt: LocalMs | null = null;
  #isSwitching = false;
  #hindrances: readonly SwitchError[] = [];
  #obstacles: MoveRun['obstacles'];
  #nextPlanAt: number;
  /** Of servers that do not report it. `null`: not probed yet. */
  #probedAckPending: number | null = null;
  #report: MoveReport | null = null;
  #samples: readonly PaceSample[] = [];
  #stopSampling: () => void = () => undefined;

  constructor(context: Omit<MoveContext, 'signal' | 'ownInboxes' | 'replan'>, plan: MovePlan) {
    const kind: RunKind = {
      step: () => (this.#isSwitching ? this.#switch() : this.#round()),
      progress: () => {
        const { copied = 0, left = 0 } = this.#samples.at(-1) ?? {};
        return { done: copied, of: copied + left };
      },
      holds: () => [...this.#moves.values()].flatMap((move) => (move.isOver ? [] : [move.ends.stream.key])),
      canPause: true,
    };
    this.runner = new Runner(kind, context.deps);
    this.#context = { ...context, signal: this.runner.signal, ownInboxes: new Set(), replan: () => this.#replan() };
    this.#startedAt = context.deps.clock.now();
    this.#obstacles = this.#needsProbe ? null : blockedIn(plan);
    this.#nextPlanAt = this.#startedAt + planPause;
    this.#movesFor(plan);
    this.#sample();
  }

  start(): void {
    void this.runner.start().finally(() => {
      this.#endedAt = this.#context.deps.clock.now();
      this.#stopSampling();
      this.#sample();
    });
  }

  get isRunning(): boolean {
    return phaseOfRun(this.runner) === 'active';
  }

  get state(): MoveRun {
    const { choices, deps } = this.#context;
    const moves = [...this.#moves.values()];
    const isFollowing = moves.every((move) => move.isOver || move.isFollowing);
    const active = this.#isSwitching ? 'switching' : isFollowing ? 'following' : 'copying';
    return {
      choices,
      startedAt: this.#startedAt,
      at: this.#endedAt ?? deps.clock.now(),
      phase: this.isRunning ? active : (ends[this.runner.state] ?? 'paused'),
      channels: moves.map(({ progress }) => progress),
      ...(this.isRunning ? paceOf(this.#samples) : { rate: null, timeLeft: null }),
      obstacles: this.#obstacles,
      hindrances: this.#hindrances,
      report: this.#report,
    };
  }

  /** What has been copied stays. */
  pause(): Promise<void> {
    this.runner.pause?.();
    return this.runner.ended;
  }

  /** Begins after the turns that are under way. */
  switch(): void {
    this.#isSwitching = true;
    this.#hindrances = [];
    this.#woken.abort();
  }

  async #round(): Promise<StepOutcome> {
    const context = this.#context;
    const { clock } = context.deps;
    const startedAt = clock.now();
    this.#woken = new AbortController();
    const mayRead = await this.#lookAtChannels();
    // A copy may follow for days, so it lists the channels less often if that takes long.
    const pause = Math.min(Math.max(roundPause, 10 * (clock.now() - startedAt)), maxRoundPause);
    if (clock.now() >= this.#nextPlanAt) {
      const plan = await this.#replan();
      if (plan.ok) this.#movesFor(plan.value);
    }
    const all = [...this.#moves.values()];
    const due = all.filter((move) => mayRead && move.isDue(false));
    await inParallel(due, async (move) => {
      if (!context.signal.aborted && !this.#isSwitching) await move.turn(false);
    });
    // Channels that are all switched, by another page for one, still need the report.
    if (all.every(({ step }) => step === 'switched')) this.#isSwitching = true;
    else if (all.every(({ isOver }) => isOver)) return 'stopped';
    const isBusy = due.some((move) => move.trouble === null && !move.isFollowing);
    if (!isBusy && !this.#isSwitching) await sleep(clock, pause, AbortSignal.any([context.signal, this.#woken.signal]));
    return 'more';
  }

  /** One list for all channels, so that an idle one costs no request of its own. `false`: none may be read now. */
  async #lookAtChannels(): Promise<boolean> {
    const { source, choices } = this.#context;
    const { channels: list, service } = await source.refresh();
    if (service.kind === 'twoActive') {
      for (const move of this.#moves.values()) if (!move.isOver) move.trouble = twoActive;
      return false;
    }
    const listed = new Map(list?.isComplete === true ? list.channels.map((channel) => [channel.name, channel]) : []);
    for (const move of this.#moves.values()) {
      const channel = listed.get(move.channel);
      if (channel !== undefined) move.see(channel);
      else if (!move.isOver) move.trouble ??= service.kind === 'served' ? { kind: 'monitorSilent' } : sourceSilent;
    }
    if ([...listed.keys()].some((name) => !this.#moves.has(name) && !choices.skipped.includes(name)))
      this.#nextPlanAt = 0;
    return true;
  }

  get #needsProbe(): boolean {
    const { deps, choices } = this.#context;
    return this.#probedAckPending === null && serverLimits(roomOf(deps, choices)) === null;
  }

  async #replan(): ReturnType<MoveContext['replan']> {
    const { deps, source, choices } = this.#context;
    const startedAt = deps.clock.now();
    const copied = [...this.#moves.values()].find((move) => move.proof !== null && move.trouble === null);
    const probed = copied !== undefined && this.#needsProbe ? await probeAckPending(copied.ends) : null;
    if (probed?.ok === true) this.#probedAckPending = probed.value;
    const plan = await makePlan(deps, source, choices, this.#probedAckPending ?? 0);
    this.#obstacles = plan.ok && !this.#needsProbe ? blockedIn(plan.value) : null;
    this.#nextPlanAt = deps.clock.now() + Math.max(planPause, 5 * (deps.clock.now() - startedAt));
    return plan;
  }

  async #switch(): Promise<StepOutcome> {
    const switched = await switchOver(this.#context, (plan) => this.#movesFor(plan));
    this.#isSwitching = false;
    if (switched.ok) {
      this.#report = switched.value.report;
      if (this.#report !== null) return 'done';
      // A channel has appeared at the last moment.
      this.#hindrances = unswitched(switched.value).map(({ channel }) => ({ kind: 'stillPublishing', channel }));
    } else if (!this.#context.signal.aborted) this.#hindrances = switched.error;
    return 'more';
  }

  #movesFor({ channels }: MovePlan): ReadonlyMap<string, ChannelMove> {
    for (const plan of channels) {
      const move = this.#moves.get(plan.channel);
      if (move !== undefined) move.update(plan);
      else if (!plan.isSkipped) this.#moves.set(plan.channel, new ChannelMove(this.#context, plan));
    }
    return this.#moves;
  }

  #sample(): void {
    const { clock } = this.#context.deps;
    const channels = [...this.#moves.values()].map((move) => ({ ...move.progress, isOver: move.isOver }));
    const copied = channels.reduce((sum, channel) => sum + channel.copied, 0);
    const left = channels.reduce((sum, channel) => sum + (channel.isOver ? 0 : channel.left), 0);
    this.#samples = withSample(this.#samples, { at: clock.now(), copied, left });
    if (this.isRunning) this.#stopSampling = clock.after(sampleEvery, () => this.#sample());
  }
}
