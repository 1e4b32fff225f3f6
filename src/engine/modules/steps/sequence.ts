import { runSteps, type AnyStep, type SequencePort, type StopReason } from '#domain/actions/steps/run-steps.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import {
  isStepDone,
  phaseOfRun,
  type RunDriver,
  type RunState,
  type RunStatus,
  type RunStep,
} from '#domain/runs/run.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActionsModule, type Asker } from '#engine/modules/actions/module.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';

/** Delay before rechecking a state that one slow poll may have caused (ms). */
const recheckDelay: DurationMs = 500;

/** Runs confirmed steps while it monitors the cluster. */
export class Sequence implements RunDriver {
  readonly steps: RunStep[];
  #state: RunState = 'running';
  #index = 0;

  constructor(
    private readonly context: ModuleContext,
    private readonly asker: Asker,
    steps: readonly AnyStep[],
  ) {
    this.steps = steps.map(({ command }) => ({ command, state: { kind: 'waiting' } }));
  }

  status(): RunStatus {
    const done = this.steps.filter(({ state }) => isStepDone(state)).length;
    return { state: this.#state, progress: { done, of: this.steps.length } };
  }

  readonly pause = (): void => {
    this.#state = 'pausing';
  };

  readonly cancel = (): void => {
    if (phaseOfRun({ state: this.#state }) === 'active') this.#state = 'cancelling';
  };

  async run(steps: readonly AnyStep[]): Promise<void> {
    const { modules, clock } = this.context;
    const actions = modules.get(ActionsModule);
    const absent = this.#unresponsive();
    const port: SequencePort = {
      plan: (command) =>
        actions.use(async (commands) => ok(commands.checkStep(await commands.plan(command, this.asker.tenant)))),
      run: (plan) => this.#send(actions, plan, absent),
      pause: () => sleep(clock, recheckDelay),
      alarm: () => this.#alarm(absent),
    };
    try {
      await runSteps(steps, port, (index, state) => {
        this.#index = index;
        this.#change({ state });
      });
    } finally {
      this.#state = this.#ending();
    }
  }

  async #send(actions: ActionsModule, plan: Plan, absent: readonly ServerName[]): Promise<Result<Outcome, OpError>> {
    if (this.asker.tenant?.admit?.() === false) return err({ code: 'tooMany' });
    this.#change({ outcome: 'pending' });
    // The service saves its runs with each model, and so knows after a crash which step was under way.
    this.context.onChange();
    const ran = await actions.run(plan, { signal: new AbortController().signal, sent: () => undefined }, this.asker);
    this.#change({ outcome: ran.ok ? ran.value.kind : 'aborted' });
    if (!ran.ok) return ran;
    const isCalledOff = () => this.#state === 'cancelling' || this.#outage(absent) !== null;
    return actions.use(async (commands) => ok(await commands.finishStep(plan, ran.value, isCalledOff, this.asker)));
  }

  #ending(): RunState {
    const left = this.steps.find(({ state }) => !isStepDone(state))?.state;
    if (left === undefined) return 'done';
    // A step that went wrong must be seen, also if the run was about to end anyway.
    if (left.kind !== 'stopped' || left.why.kind !== 'called') return 'stopped';
    return this.#state === 'pausing' ? 'paused' : 'cancelled';
  }

  #alarm(absent: readonly ServerName[]): StopReason | null {
    if (this.#state !== 'running') return { kind: 'called' };
    const { grant } = this.context.modules.get(MaintenanceModule);
    if (grant && this.steps[0]?.command.kind === 'streamMove') return { kind: 'maintenance', server: grant.server };
    return this.#outage(absent);
  }

  #outage(absent: readonly ServerName[]): StopReason | null {
    const { link } = this.context.model();
    if (link !== 'live' && link !== 'stale') return { kind: 'refused', reason: 'linkNotLive' };
    const server = this.#unresponsive().find((name) => !absent.includes(name));
    return server === undefined ? null : { kind: 'silent', server };
  }

  #unresponsive(): readonly ServerName[] {
    const servers = (this.asker.tenant ?? this.context).model()?.servers.values() ?? [];
    return [...servers].flatMap(({ name, presence }) => (isNotResponding(presence) ? [name] : []));
  }

  #change(change: Partial<RunStep>): void {
    const step = this.steps[this.#index];
    if (step) this.steps[this.#index] = { ...step, ...change };
  }
}
