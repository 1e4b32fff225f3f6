import { stepStateOf } from '#domain/actions/steps/run-steps.ts';
import type { Command, ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { RunState } from '#domain/runs/run.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { changeDirectly } from './change-directly.ts';
import { isRunning, type ChangeProgress } from './progress.ts';
import { takeDetour } from './take-detour.ts';

const lookEvery: DurationMs = 500;

/** What a run needs, whose steps change peers. */
export interface RunDeps extends PipelineDeps {
  readonly peerChanges: PeerChanges;
}

interface Followed {
  /** `null` until there is an outcome, be it only that the change is still running. */
  outcome: Outcome | null;
  isOver: boolean;
  /** The steps of a detour rely on each other, also while the stream looks as if nothing were going on. */
  isDetour: boolean;
  readonly abandoned: AbortController;
}

/**
 * Runs changes of peers. Whoever asks for one gets an outcome by the action's deadline, but a large stream takes longer.
 * The change is then followed to its end all the same, so that its data is compared and its settings are set back.
 */
export class PeerChanges {
  /** The latest change of each stream or, under `null`, of a whole server. */
  readonly #latest = new Map<StreamKey | null, Followed>();
  readonly #stopped = new AbortController();

  /** Whether a change that is listed as a run, or a detour, has the stream to itself. */
  holds(stream: StreamKey): boolean {
    const followed = this.#latest.get(stream);
    return followed?.isOver === false && (followed.isDetour || followed.outcome !== null);
  }

  /** `plan`: the engine's own. */
  run(deps: PipelineDeps, plan: Plan, confirmed: ConfirmedPlan, isCalledOff = () => false): Promise<Outcome> {
    const stream = streamOf(plan.command);
    const followed: Followed = { outcome: null, isOver: false, isDetour: false, abandoned: new AbortController() };
    if (plan.command.kind !== 'streamCancelMove') {
      if (this.#latest.get(stream)?.isDetour && stream !== null && this.holds(stream))
        return Promise.resolve({ kind: 'aborted', reason: 'heldByRun' });
      this.#latest.set(stream, followed);
    }
    const signal = AbortSignal.any([this.#stopped.signal, followed.abandoned.signal]);
    return new Promise((resolve, reject) => {
      const tell = (outcome: Outcome) => {
        if (followed.outcome === null && !followed.isOver) listAsRun(deps, plan, followed);
        followed.outcome = outcome;
        resolve(outcome);
      };
      const progress: ChangeProgress = { tell, signal, isCalledOff: () => isCalledOff() || signal.aborted };
      const work = plan.detour
        ? takeDetour(deps, confirmed, () => (followed.isDetour = true), progress)
        : changeDirectly(deps, confirmed, progress);
      const end = (outcome: Outcome) => {
        followed.isOver = true;
        tell(outcome);
      };
      void work.then(end, reject).finally(() => (followed.isOver = true));
    });
  }

  /** Waits while the command's change is still running, and resolves with its outcome by then. */
  async finish(
    { clock, signal }: PipelineDeps,
    command: Command,
    outcome: Outcome,
    isCalledOff: () => boolean,
  ): Promise<Outcome> {
    const followed = this.#latest.get(streamOf(command));
    if (followed === undefined || !isRunning(outcome)) return outcome;
    const wait = { clock, signal, timeout: Infinity, pause: lookEvery };
    return waitUntil(
      wait,
      () => followed.outcome ?? outcome,
      (latest) => followed.isOver || !isRunning(latest) || isCalledOff(),
    );
  }

  stop(): void {
    this.#stopped.abort();
  }
}

function streamOf(command: Command): StreamKey | null {
  return 'stream' in command ? command.stream : null;
}

function runStateOf({ isOver, abandoned, outcome }: Followed): RunState {
  if (abandoned.signal.aborted) return isOver ? 'cancelled' : 'cancelling';
  if (!isOver) return 'running';
  return outcome?.kind === 'verified' ? 'done' : 'stopped';
}

/** Everybody then sees that Conclave is still at work and how it ends, and a page asks before it is closed. */
function listAsRun({ listRun, audit, clock, tenant }: PipelineDeps, plan: Plan, followed: Followed): void {
  const stream = streamOf(plan.command);
  if (stream === null) return;
  const { account } = streamPlace(stream);
  const person = audit.actor().person ?? null;
  listRun?.(
    { task: { kind: 'peerChange', stream }, account, person, byTenant: tenant !== undefined, startedAt: clock.now() },
    {
      status: () => ({
        state: runStateOf(followed),
        progress: { done: Number(runStateOf(followed) === 'done'), of: 1 },
      }),
      get steps() {
        const { isOver, outcome } = followed;
        return [
          { command: plan.command, state: isOver && outcome ? stepStateOf(outcome) : { kind: 'running' as const } },
        ];
      },
      holds: () => (followed.isOver ? [] : [stream]),
      cancel: () => followed.abandoned.abort(),
    },
  );
}
