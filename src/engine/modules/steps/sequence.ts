import {
  maxStepsAtOnce,
  runSteps,
  type AnyStep,
  type SequencePort,
  type StopReason,
} from '#domain/actions/steps/run-steps.ts';
import type { Asker, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isStepDone, type RunStep } from '#domain/runs/run.ts';
import type { Runner, StepOutcome } from '#domain/runs/runner.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { shared } from '#lib/serial.ts';
import { sleep } from '#lib/waiting.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';

/** Delay before rechecking a state that one slow poll may have caused (ms). */
const recheckDelay: DurationMs = 500;

/** Runs confirmed steps while it monitors the cluster. */
export class Sequence {
  readonly runner: Runner;
  readonly #steps: RunStep[];
  readonly #asker: Asker;
  /** Steps that begin together are shown and saved once. After a crash, the service then knows which were under way. */
  readonly #announce = shared(() => {
    this.context.onChange();
    return this.context.modules.get(RunsModule).save();
  });

  constructor(
    private readonly context: ModuleContext,
    asker: Asker,
    steps: readonly AnyStep[],
  ) {
    this.#steps = steps.map(({ command }) => ({ command, state: { kind: 'waiting' } }));
    this.runner = context.modules.get(RunsModule).runnerFor({
      step: () => this.#run(steps),
      steps: () => this.#steps,
      progress: () => ({ done: this.#steps.filter(({ state }) => isStepDone(state)).length, of: steps.length }),
      holds: () =>
        this.#steps.flatMap(({ command, state, outcome }) =>
          state.kind === 'running' && outcome ? (streamOf(command) ?? []) : [],
        ),
      canPause: true,
    });
    this.#asker = { run: this.runner, ...asker };
  }

  async #run(steps: readonly AnyStep[]): Promise<StepOutcome> {
    const { modules, clock } = this.context;
    const actions = modules.get(ActionsModule);
    const absent = this.#unresponsive();
    const port: SequencePort = {
      plan: (command) => actions.use(async (commands) => ok(await commands.plan(command, this.#asker))),
      run: (plan, index) => this.#send(actions, plan, index, absent),
      pause: () => sleep(clock, recheckDelay),
      alarm: () => this.#alarm(absent),
    };
    // A tenant's steps wait for its rate limit anyway.
    const atOnce = this.#asker.tenant ? 1 : maxStepsAtOnce;
    if (await runSteps(steps, port, (index, state) => this.#change(index, { state }), atOnce)) return 'done';
    // A step that went wrong must be seen, also if the run was about to end anyway.
    return this.#steps.some(({ state }) => 'why' in state && state.why.kind !== 'called') ? 'stopped' : 'more';
  }

  async #send(
    actions: ActionsModule,
    plan: Plan,
    index: number,
    absent: readonly ServerName[],
  ): Promise<Result<Outcome, OpError>> {
    if (this.#asker.tenant?.admit?.() === false) return err({ code: 'tooMany' });
    this.#change(index, { outcome: 'pending' });
    await this.#announce();
    const ran = await actions.run(plan, { signal: new AbortController().signal, sent: () => undefined }, this.#asker);
    this.#change(index, { outcome: ran.ok ? ran.value.kind : 'aborted' });
    if (!ran.ok) return ran;
    const isCalledOff = () => this.runner.state === 'cancelling' || this.#outage(absent) !== null;
    return actions.use(async (commands) => ok(await commands.finishStep(plan, ran.value, isCalledOff, this.#asker)));
  }

  #alarm(absent: readonly ServerName[]): StopReason | null {
    if (this.runner.state !== 'running') return { kind: 'called' };
    const { grant } = this.context.modules.get(MaintenanceModule);
    if (grant && this.#steps[0]?.command.kind === 'streamMove') return { kind: 'maintenance', server: grant.server };
    return this.#outage(absent);
  }

  #outage(absent: readonly ServerName[]): StopReason | null {
    const { link } = this.context.model();
    if (link !== 'live' && link !== 'stale') return { kind: 'refused', reason: 'linkNotLive' };
    const server = this.#unresponsive().find((name) => !absent.includes(name));
    return server === undefined ? null : { kind: 'silent', server };
  }

  #unresponsive(): readonly ServerName[] {
    const servers = (this.#asker.tenant ?? this.context).model()?.servers.values() ?? [];
    return [...servers].flatMap(({ name, presence }) => (isNotResponding(presence) ? [name] : []));
  }

  #change(index: number, change: Partial<RunStep>): void {
    const step = this.#steps[index];
    if (step) this.#steps[index] = { ...step, ...change };
  }
}
