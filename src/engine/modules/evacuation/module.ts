import {
  progressOf,
  runIdOf,
  type EvacuationRequest,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { RunDriver } from '#domain/runs/run.ts';
import { ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';

export class EvacuationModule implements EngineModule {
  /** Left unfinished when the service last stopped. Nothing drives it. */
  earlier: EvacuationRun | null = null;
  #isListed = false;
  readonly #actions: ActionsModule;

  constructor(private readonly context: ModuleContext) {
    this.#actions = context.modules.get(ActionsModule);
  }

  get run(): EvacuationRun | null {
    return this.#actions.loaded?.evacuation.run ?? this.earlier;
  }

  readonly topics: TopicReaders = { evacuation: () => atMostOne(this.run) };

  readonly operations: Partial<OpHandlers> = {
    evacuate: (request, { page }) => this.#ask(request, page.service?.person),
  };

  update({ now }: ClusterModel): void {
    const { run } = this;
    if (run === null) return;
    this.context.modules.get(ActivityModule).activity.evacuation(run, now);
    if (run === this.earlier && !this.#isListed) this.#listEarlier(run);
  }

  #listEarlier(run: EvacuationRun): void {
    const { server, domain, state, startedAt } = run;
    const runs = this.context.modules.get(RunsModule);
    const task = { kind: 'evacuation', server } as const;
    const shown = state.kind === 'stopped' ? 'stopped' : 'interrupted' in state ? 'interrupted' : 'paused';
    const driver: RunDriver = {
      status: () => ({ state: shown, progress: progressOf(run, this.context.model()) }),
      cancel: async (by) => {
        const answer = await this.#ask({ kind: 'cancel', server, domain }, by);
        return answer.ok && answer.value === null;
      },
    };
    const person = runs.find(task)?.person ?? null;
    runs.add({ task, account: null, person, byTenant: false, startedAt }, driver, runIdOf(run));
    this.#isListed = true;
  }

  #ask(request: EvacuationRequest, person: string | undefined) {
    return this.#actions.use(async ({ evacuation }) => {
      const refusal = await evacuation.ask(request, person, this.earlier);
      this.context.onChange();
      return ok(refusal);
    });
  }
}
