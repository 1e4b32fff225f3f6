import { keepIdentity } from '#domain/base/equality.ts';
import type { MoveRun } from '#domain/streaming/move/move.ts';
import { ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';

export class StreamingMoveModule implements EngineModule {
  readonly #actions: ActionsModule;
  #last: MoveRun | null = null;

  constructor(private readonly context: ModuleContext) {
    this.#actions = context.modules.get(ActionsModule);
  }

  readonly topics: TopicReaders = {
    move: () => atMostOne((this.#last = keepIdentity(this.#last, this.#actions.loaded?.mover.state ?? null))),
  };

  readonly operations: Partial<OpHandlers> = {
    planMove: (choices) => this.#actions.use(async ({ mover }) => ok(await mover.plan(choices))),
    controlMove: (request, { page }) =>
      this.#actions
        .use(async ({ mover }) => ok(await mover.control(request, page.service?.person)))
        .finally(this.context.onChange),
  };
}
