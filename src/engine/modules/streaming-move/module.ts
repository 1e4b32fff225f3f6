import { keepIdentity } from '../../../domain/base/equality';
import type { MoveRun } from '../../../domain/streaming/move/move';
import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import { atMostOne } from '../../session/engine-view';
import type { EngineModule, ModuleContext, TopicReaders } from '../../session/module';
import { ActionsModule } from '../actions/module';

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
