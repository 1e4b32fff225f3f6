import type { ShownConsumers, ShownStreams } from '#collect/polls/stream-source.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';

/** What the pages have on screen, by what they watch. */
export function shownBy(watches: readonly WatchedTopic[], model: ClusterModel): ShownStreams {
  const { streams } = model;
  const named = watches.flatMap(({ filter }) => (filter.stream && streams.get(filter.stream)) ?? []);
  const lists = new Set(
    watches
      .filter(({ topic, filter }) => (topic === 'consumers' && !filter.stream) || topic === 'stopDecision')
      .map(({ account }) => account),
  );
  const listed =
    lists.size === 0 ? [] : [...streams.values()].filter(({ account }) => lists.has(undefined) || lists.has(account));
  return {
    accounts: new Set([...named, ...listed].map(({ account }) => account)),
    streams: [...new Set(named.map(({ key }) => key))],
    consumers: shownConsumers(watches, model),
    whole: new Set(listed.map(({ account }) => account)),
  };
}

function shownConsumers(watches: readonly WatchedTopic[], model: ClusterModel): readonly ShownConsumers[] {
  const shown = new Map<string, ShownConsumers>();
  for (const { topic, filter } of watches) {
    const { stream, consumer } = filter;
    if (stream === undefined || (topic !== 'consumers' && topic !== 'consumerList')) continue;
    const count = Math.max(model.streams.get(stream)?.consumers?.count ?? 0, consumersOf(model, stream).length);
    if (count === 0) continue;
    const name = consumer === undefined ? null : consumerName(consumer);
    if (name === null) shown.set(stream, { stream, count });
    else shown.set(consumerKey(stream, name), { stream, name, count: 1 });
  }
  return [...shown.values()];
}
