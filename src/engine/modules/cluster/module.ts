import { unreadStreams } from '#collect/polls/unread-configurations.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersByKey } from '#domain/cluster/model/consumer-index.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { firstStreams } from '#domain/cluster/model/stream-order.ts';
import { ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { shownBy } from './shown.ts';

/** Rows of the stream list that fill a tall screen. */
const screenful = 70;

/** The servers, streams and consumers of the model. */
export class ClusterModule implements EngineModule {
  constructor(private readonly context: ModuleContext) {}

  readonly topics: TopicReaders = {
    servers: ({ servers }) => servers,
    streams: ({ streams }, { stream }) => (stream === undefined ? streams : atMostOne(streams.get(stream))),
    firstStreams: ({ streams }) => new Map(firstStreams(streams.values(), screenful).map((one) => [one.key, one])),
    consumers: (model, { stream, consumer }) => {
      if (stream === undefined) return model.consumers;
      const all = consumersByKey(consumersOf(model, stream));
      return consumer === undefined ? all : atMostOne(all.get(consumerKey(stream, consumerName(consumer))));
    },
  };

  readonly operations: Partial<OpHandlers> = {
    refresh: () => this.context.collector.refresh().then(() => ok(null)),
    recording: () => ok(this.context.recording.export()),
  };

  update(model: ClusterModel): void {
    this.context.collector.setUnread(unreadStreams(model));
  }

  poll(watches: readonly WatchedTopic[]): void {
    this.context.collector.setDetails(shownBy(watches, this.context.model()));
  }
}
