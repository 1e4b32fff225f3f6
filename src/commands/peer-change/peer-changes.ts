import { stepStateOf } from '#domain/actions/steps/run-steps.ts';
import type { Command, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { RunState } from '#domain/runs/run.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { send } from '#commands/run.ts';
import { changeDirectly } from './change-directly.ts';
import { isRunning, type ChangeProgress } from './progress.ts';
import { takeDetour } from './take-detour.ts';

const lookEvery: DurationMs = 500;

/** What a run needs, whose steps change peers. */
export interface RunDeps extends PipelineDeps {
  readonly peerChanges: PeerChanges;
}

export interface PeerChangeOrder {
  /** The engine's own plan, with the basis that was confirmed. */
  readonly plan: Plan;
  /** Takes the checked plan just before its first request is sent, and returns an outcome if it must not be. */
  readonly admit: (plan: Plan) => Outcome | null;
  readonly isCalledOff?: () => boolean;
}

interface Followed {
  readonly isDetour: boolean;
  /** `null` until there is an outcome, be it only that the change is still running. */
  outcome: Outcome | null;
  isOver: boolean;
  isAbandoned: boolean;
}

/**
 * Runs changes of peers. Whoever asks for one gets an outcome by the action's deadline, but a large stream takes longer.
 * The change is then followed to its end all the same, so that its data is compared and its settings are set back.
 */
export class PeerChanges {
  /** The latest change of each stream or, under `null`, of a whole server. */
  readonly #latest = new Map<StreamKey | null, Followed>();
  #isStopped = false;

  run(deps: PipelineDeps, order: PeerChangeOrder): Promise<Outcome> {
    const { plan, admit, isCalledOff = () => false } = order;
    const earlier = this.#latest.get(streamOf(plan.command));
    // The steps of a detour rely on each other, also while the stream looks as if nothing were going on.
    if (earlier?.isDetour && !earlier.isOver && plan.command.kind !== 'streamCancelMove')
      return Promise.resolve({ kind: 'aborted', reason: 'changing' });
    const followed: Followed = {
      isDetour: plan.detour !== undefined,
      outcome: null,
      isOver: false,
      isAbandoned: false,
    };
    if (plan.command.kind !== 'streamCancelMove') this.#latest.set(streamOf(plan.command), followed);
    const isAbandoned = () => this.#isStopped || followed.isAbandoned;
    return new Promise((resolve, reject) => {
      const tell = (outcome: Outcome) => {
        if (followed.outcome === null && !followed.isOver) listAsRun(deps, plan, followed);
        followed.outcome = outcome;
        resolve(outcome);
      };
      const progress: ChangeProgress = { tell, isAbandoned, isCalledOff: () => isCalledOff() || isAbandoned() };
      const deliver = async (fresh: Plan) => admit(fresh) ?? send(deps, fresh);
      const work = plan.detour
        ? takeDetour(deps, plan, admit, progress)
        : changeDirectly(deps, plan, deliver, progress);
      const end = (outcome: Outcome) => {
        followed.isOver = true;
        tell(outcome);
      };
      void work.then(end, reject).finally(() => (followed.isOver = true));
    });
  }

  /** Waits while the command's change is still running, and resolves with its outcome by then. */
  async finish(
    { clock }: PipelineDeps,
    command: Command,
    outcome: Outcome,
    isCalledOff: () => boolean,
  ): Promise<Outcome> {
    const followed = this.#latest.get(streamOf(command));
    if (followed === undefined || !isRunning(outcome)) return outcome;
    while (!followed.isOver && isRunning(followed.outcome ?? outcome) && !isCalledOff()) await sleep(clock, lookEvery);
    return followed.outcome ?? outcome;
  }

  stop(): void {
    this.#isStopped = true;
  }
}

function streamOf(command: Command): StreamKey | null {
  return 'stream' in command ? command.stream : null;
}

function runStateOf({ isOver, isAbandoned, outcome }: Followed): RunState {
  if (isAbandoned) return isOver ? 'cancelled' : 'cancelling';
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
      cancel: () => (followed.isAbandoned = true),
    },
  );
}
