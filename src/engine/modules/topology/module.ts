import type { WatchedTopic } from '../../serving/watch-board';
import { atMostOne } from '../../session/engine-view';
import type { EngineModule, ModuleContext, TopicReaders } from '../../session/module';
import { TopologyView } from './topology-view';

/** The links between servers, which are polled only while they are watched. */
export class TopologyModule implements EngineModule {
  readonly #view = new TopologyView();

  constructor(private readonly context: ModuleContext) {}

  readonly topics: TopicReaders = { topology: (model) => atMostOne(this.#view.of(this.context.host.facts, model)) };

  poll(watches: readonly WatchedTopic[]): void {
    this.context.collector.setTopology(watches.some(({ topic }) => topic === 'topology' || topic === 'stopDecision'));
  }
}
