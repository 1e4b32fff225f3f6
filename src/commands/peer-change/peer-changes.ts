import { stepStateOf } from '#domain/actions/steps/run-steps.ts';
import type { Command, ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { accountInKey, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { phaseOfRun, type Run } from '#domain/runs/run.ts';
import { Runner, type RunKind } from '#domain/runs/runner.ts';
import { waitUntil } from '#lib/waiting.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { asRun } from '#commands/interlock/interlock.ts';
import { streamClient } from '#commands/stream-client.ts';
import { changeDirectly } from './change-directly.ts';
import { isRunning } from './progress.ts';
import { setBack, takeDetour } from './take-detour.ts';

/** What a run needs, whose steps change peers. */
export interface RunDeps extends PipelineDeps {
  readonly peerChanges: PeerChanges;
}

export const notCompared: Outcome = { kind: 'notVerified', reason: 'dataUnread' };

/** One change, which is listed as a run once it outlasts its action or has temporary settings. */
export class PeerChangeRun {
  readonly runner: Runner;
  /** `null` until there is an outcome, be it only that the change is still running. */
  outcome: Outcome | null = null;
  /** The stream may have temporary settings. */
  mustRevert = false;
  #isListed = false;

  constructor(
    protected readonly deps: PipelineDeps,
    protected readonly stream: StreamKey | null,
    command: Command,
    work: (signal: AbortSignal) => Promise<Outcome>,
    onOutcome?: (outcome: Outcome) => void,
  ) {
    const kind: RunKind = {
      step: async (signal) => {
        this.outcome = await work(signal);
        return this.outcome.kind === 'verified' ? 'done' : 'stopped';
      },
      undo: async (signal) => ((await this.revert(signal)) ? 'done' : 'stopped'),
      onStart: () => () => this.outcome && onOutcome?.(this.outcome),
      mustRevert: () => this.mustRevert,
      revert: (signal) => this.revert(signal).then(() => null),
      progress: () => ({ done: Number(this.runner.state === 'done'), of: 1 }),
      holds: () => (stream !== null && this.mustRevert ? [stream] : []),
      steps: () => {
        const { outcome } = this;
        const isOpen = outcome === null || this.runner.state === 'running';
        return [{ command, state: isOpen ? { kind: 'running' } : stepStateOf(outcome) }];
      },
    };
    this.runner = new Runner(kind, deps);
  }

  /** Everybody then sees that Conclave is still at work and how it ends, and a page asks before it is closed. */
  list(earlier?: Run): void {
    const { deps, stream } = this;
    if (this.#isListed || stream === null) return;
    this.#isListed = true;
    const {
      person = deps.audit.actor().person ?? null,
      byTenant = deps.tenant !== undefined,
      startedAt = deps.clock.now(),
    } = earlier ?? {};
    const head = {
      task: { kind: 'peerChange', stream },
      account: accountInKey(stream),
      person,
      byTenant,
      startedAt,
    } as const;
    deps.listRun?.(head, this.runner, earlier?.id);
  }

  /** Resolves with whether the stream has its real settings. */
  async revert(signal: AbortSignal): Promise<boolean> {
    const { deps, stream } = this;
    if (!this.mustRevert || stream === null) return true;
    const progress = { signal, tell: () => undefined, isCalledOff: () => false };
    const found = await streamClient(deps, streamPlace(stream)).find(streamDetailReply);
    const isGone = found.ok && found.value === null;
    this.mustRevert = !isGone && !(await setBack({ deps: asRun(deps), stream, progress }, true));
    if (!this.mustRevert && this.outcome?.kind === 'notVerified') this.outcome = notCompared;
    return !this.mustRevert;
  }
}

/**
 * Runs changes of peers. Whoever asks for one gets an outcome by the action's deadline, but a large stream takes longer.
 * The change is then followed to its end all the same, so that its data is compared and its settings are set back.
 */
export class PeerChanges {
  /** The latest change of each stream or, under `null`, of a whole server. */
  readonly #latest = new Map<StreamKey | null, PeerChangeRun>();

  /** `plan`: the engine's own. */
  run(deps: PipelineDeps, plan: Plan, confirmed: ConfirmedPlan, isCalledOff = () => false): Promise<Outcome> {
    const { command } = plan;
    const stream = streamOf(command);
    const isCancellation = command.kind === 'streamCancelMove';
    // The steps of a detour rely on each other, also while the stream looks as if nothing were going on.
    if (!isCancellation && command.kind !== 'streamPeerRemove' && this.#latest.get(stream)?.runner.holds().length)
      return Promise.resolve({ kind: 'aborted', reason: 'heldByRun' });
    return new Promise((resolve, reject) => {
      const tell = (outcome: Outcome) => {
        run.list();
        resolve((run.outcome = outcome));
      };
      const note = async (mustRevert: boolean) => {
        run.mustRevert = mustRevert;
        run.list();
        await deps.saveRuns?.();
      };
      const work = (signal: AbortSignal) => {
        const progress = { tell, signal, isCalledOff: () => isCalledOff() || signal.aborted };
        return plan.detour ? takeDetour(deps, confirmed, note, progress) : changeDirectly(deps, confirmed, progress);
      };
      const run = new PeerChangeRun(deps, stream, command, work, resolve);
      if (!isCancellation) this.#latest.set(stream, run);
      run.runner.start().catch(reject);
    });
  }

  /** For a change that an earlier session has begun. */
  adopt(stream: StreamKey, run: PeerChangeRun): void {
    this.#latest.set(stream, run);
  }

  /** Waits while the command's change is still running, and resolves with its outcome by then. */
  async finish(
    { clock, signal }: PipelineDeps,
    command: Command,
    outcome: Outcome,
    isCalledOff: () => boolean,
  ): Promise<Outcome> {
    const run = this.#latest.get(streamOf(command));
    if (run === undefined || !isRunning(outcome)) return outcome;
    return waitUntil(
      { clock, signal, timeout: Infinity, pause: 500 },
      () => run.outcome ?? outcome,
      (latest) => phaseOfRun(run.runner) !== 'active' || !isRunning(latest) || isCalledOff(),
    );
  }
}
