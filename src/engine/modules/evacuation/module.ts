import type { EvacuationRun } from '../../../domain/actions/evacuation/evacuation';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import { atMostOne } from '../../session/engine-view';
import type { EngineModule, ModuleContext, TopicReaders } from '../../session/module';
import { ActionsModule } from '../actions/module';
import { ActivityModule } from '../activity/module';

export class EvacuationModule implements EngineModule {
  /** Left unfinished when the service last stopped. Nothing drives it. */
  earlier: EvacuationRun | null = null;
  readonly #actions: ActionsModule;

  constructor(private readonly context: ModuleContext) {
    this.#actions = context.modules.get(ActionsModule);
  }

  get run(): EvacuationRun | null {
    return this.#actions.loaded?.evacuation.run ?? this.earlier;
  }

  readonly topics: TopicReaders = { evacuation: () => atMostOne(this.run) };

  readonly operations: Partial<OpHandlers> = {
    evacuate: (request, { page }) =>
      this.#actions.use(async ({ evacuation }) => {
        const refusal = await evacuation.ask(request, page.service?.person, this.earlier);
        this.context.onChange();
        return ok(refusal);
      }),
    planMove: (choices) => this.#actions.use(async ({ mover }) => ok(await mover.plan(choices))),
    controlMove: (request, { page }) =>
      this.#actions.use(async ({ mover }) => ok(await mover.control(request, page.service?.person))),
    moveRun: () => ok(this.#actions.loaded?.mover.state ?? null),
  };

  update({ now }: ClusterModel): void {
    this.context.modules.get(ActivityModule).activity.evacuation(this.run ?? undefined, now);
  }
}
