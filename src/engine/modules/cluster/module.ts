import { unreadStreams } from '../../../collect/polls/unread-configurations';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { firstStreams } from '../../../domain/cluster/model/stream-order';
import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import type { WatchedTopic } from '../../serving/watch-board';
import { atMostOne } from '../../session/engine-view';
import type { EngineModule, ModuleContext, TopicReaders, TopicSource } from '../../session/module';

/** Rows of the stream list that fill a tall screen. */
const screenful = 70;

/** The servers, streams and consumers of the model. */
export class ClusterModule implements EngineModule {
  constructor(private readonly context: ModuleContext) {}

  readonly topics: TopicReaders = {
    servers: ({ servers }) => servers,
    streams: ({ streams }, { stream }) => (stream === undefined ? streams : atMostOne(streams.get(stream))),
    firstStreams: ({ streams }) => new Map(firstStreams(streams.values(), screenful).map((one) => [one.key, one])),
    consumers: ({ consumers }, { stream }) =>
      stream === undefined ? consumers : new Map([...consumers].filter(([, one]) => one.stream === stream)),
  };

  readonly operations: Partial<OpHandlers> = {
    refresh: () => this.context.collector.refresh().then(() => ok(null)),
    recording: () => ok(this.context.recording.export()),
  };

  update(model: ClusterModel): void {
    this.context.collector.setUnread(unreadStreams(model));
  }

  /** An account is polled with its consumers while they, or one of its streams, are watched. */
  poll(watches: readonly WatchedTopic[]): void {
    const { streams } = this.context.model();
    const named = watches.flatMap(({ filter }) => (filter.stream && streams.get(filter.stream)) ?? []);
    const lists = new Set(
      watches.filter(({ topic, filter }) => topic === 'consumers' && !filter.stream).map(({ account }) => account),
    );
    const listed =
      lists.size === 0 ? [] : [...streams.values()].filter(({ account }) => lists.has(undefined) || lists.has(account));
    this.context.collector.setDetails({
      accounts: new Set([...named, ...listed].map(({ account }) => account)),
      streams: [...new Set(named.map(({ name }) => name))],
    });
  }

  forTenant(): TopicSource {
    return { topics: this.topics };
  }
}
