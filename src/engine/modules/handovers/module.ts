import type { StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { currentLeg } from '#domain/handovers/course.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import { noRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';

/** Conversions and failovers outlast any page, so the service brings their code, and a page's engine has none of it. */
export class HandoversModule implements EngineModule {
  readonly topics: TopicReaders;
  readonly operations: Partial<OpHandlers>;
  readonly #served: EngineModule | undefined;

  constructor(context: ModuleContext) {
    this.#served = context.engine.openHandovers?.(context);
    this.topics = this.#served?.topics ?? { handovers: () => noRows };
    this.operations = this.#served?.operations ?? {
      handoverDestinations: () => notAvailable,
      planHandover: () => notAvailable,
      comparePreviousCopy: () => notAvailable,
      startHandover: () => notAvailable,
      controlHandover: () => notAvailable,
    };
  }

  update(model: ClusterModel, previous: ClusterModel | null): void {
    this.#served?.update?.(model, previous);
  }

  /** One stream of each handover that keeps applications waiting. In a second copy, only the temporary one may exist. */
  heldStreams(model: ClusterModel): readonly StreamKey[] {
    const all = [...(this.topics.handovers?.(model, {})?.values() ?? [])];
    return all
      .filter(({ keepsWaiting }) => keepsWaiting)
      .map((one) =>
        model.streams.has(one.stream) ? one.stream : (one.legs[currentLeg(one)]?.from.stream ?? one.stream),
      );
  }

  stop(): void {
    this.#served?.stop?.();
  }
}
