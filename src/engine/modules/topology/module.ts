import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { TopologyView } from './topology-view.ts';

/** The links between servers, which are polled only while they are watched. */
export class TopologyModule implements EngineModule {
  readonly #view = new TopologyView();

  constructor(private readonly context: ModuleContext) {}

  readonly topics: TopicReaders = { topology: (model) => atMostOne(this.#view.of(this.context.host.facts, model)) };

  poll(watches: readonly WatchedTopic[]): void {
    this.context.collector.setTopology(watches.some(({ topic }) => topic === 'topology' || topic === 'stopDecision'));
  }
}
