import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { serverLimits } from '#domain/config/stream/context.ts';
import type { RunDriver, RunStatus } from '#domain/runs/run.ts';
import { blockedIn, unswitched } from '#domain/streaming/move/hindrances.ts';
import type { MovePlan, MoveReport, MoveRun, SwitchHindrance } from '#domain/streaming/move/move.ts';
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
const runStates = { paused: 'paused', switched: 'done', failed: 'stopped' } as const;

/** One run of a move: rounds of copying, until it is paused or switched. */
export class RunningMove implements RunDriver {
  readonly ended: Promise<void>;
  readonly #context: MoveContext;
  readonly #paused = new AbortController();
  /** Cuts the pause after a round short. */
  #woken = new AbortController();
  readonly #moves = new Map<string, ChannelMove>();
  readonly #startedAt: LocalMs;
  #end: 'paused' | 'switched' | 'failed' | null = null;
  #endedAt: LocalMs | null = null;
  #isSwitching = false;
  #hindrances: readonly SwitchHindrance[] = [];
  #obstacles: MoveRun['obstacles'];
  #nextPlanAt: number;
  /** Of servers that do not report it. `null`: not probed yet. */
  #probedAckPending: number | null = null;
  #report: MoveReport | null = null;
  #samples: readonly PaceSample[] = [];
  #stopSampling: () => void = () => undefined;

  constructor(context: Omit<MoveContext, 'signal' | 'ownInboxes' | 'replan'>, plan: MovePlan) {
    this.#context = { ...context, signal: this.#paused.signal, ownInboxes: new Set(), replan: () => this.#replan() };
    this.#startedAt = context.deps.clock.now();
    this.#obstacles = this.#needsProbe ? null : blockedIn(plan);
    this.#nextPlanAt = this.#startedAt + planPause;
    this.#movesFor(plan);
    this.#sample();
    this.ended = this.#run().finally(() => {
      this.#end ??= this.#paused.signal.aborted ? 'paused' : 'failed';
      this.#endedAt = context.deps.clock.now();
      this.#stopSampling();
      this.#sample();
    });
  }

  get isRunning(): boolean {
    return this.#end === null;
  }

  get state(): MoveRun {
    const { choices, deps } = this.#context;
    const moves = [...this.#moves.values()];
    const isFollowing = moves.every((move) => move.isOver || move.isFollowing);
    return {
      choices,
      startedAt: this.#startedAt,
      at: this.#endedAt ?? deps.clock.now(),
      phase: this.#end ?? (this.#isSwitching ? 'switching' : isFollowing ? 'following' : 'copying'),
      channels: moves.map(({ progress }) => progress),
      ...(this.isRunning ? paceOf(this.#samples) : { rate: null, timeLeft: null }),
      obstacles: this.#obstacles,
      hindrances: this.#hindrances,
      report: this.#report,
    };
  }

  status(): RunStatus {
    const { copied = 0, left = 0 } = this.#samples.at(-1) ?? {};
    const state = this.#end === null ? 'running' : runStates[this.#end];
    return { state, progress: { done: copied, of: copied + left } };
  }

  readonly holds = (): readonly StreamKey[] =>
    [...this.#moves.values()].flatMap((move) => (this.isRunning && !move.isOver ? [move.ends.stream.key] : []));

  readonly pause = (): Promise<void> => {
    this.#paused.abort();
    this.#woken.abort();
    return this.ended;
  };

  /** What has been copied stays. */
  readonly cancel = this.pause;

  /** Begins after the turns that are under way. */
  switch(): void {
    this.#isSwitching = true;
    this.#hindrances = [];
    this.#woken.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#context;
    while (!signal.aborted && this.#end === null) {
      if (this.#isSwitching) await this.#switch();
      else await this.#round();
    }
  }

  async #round(): Promise<void> {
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
    else if (all.every(({ isOver }) => isOver)) this.#end = 'failed';
    const isBusy = due.some((move) => move.trouble === null && !move.isFollowing);
    if (!isBusy && !this.#isSwitching && this.#end === null) await sleep(clock, pause, this.#woken.signal);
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

  async #switch(): Promise<void> {
    const switched = await switchOver(this.#context, (plan) => this.#movesFor(plan));
    this.#isSwitching = false;
    if (switched.ok) {
      this.#report = switched.value.report;
      if (this.#report !== null) this.#end = 'switched';
      // A channel has appeared at the last moment.
      else this.#hindrances = unswitched(switched.value).map(({ channel }) => ({ kind: 'stillPublishing', channel }));
    } else if (!this.#context.signal.aborted) this.#hindrances = switched.error;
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
