import { useEffect, useMemo, useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { consumerPlace, streamPlace, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { ConsumerModel, MetaGroup, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { toStaleConsumer, toStaleStream } from '#domain/cluster/model/stale-model.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useRows, useSelected, useStaleIfEngineLost, useStaleRows } from '#state/engine/use-topic.ts';
import { useLateMark, useLateMarks } from './use-late-marks.ts';
import { useCluster, useServers } from './use-rows.ts';

interface KnownStreams extends TopicListing<StreamModel> {
  /** More are on their way, so a stream that is not listed may still exist. */
  readonly isReading: boolean;
}

/** Not `loaded` until there is a stream, or it is known that there is none. */
export function useStreams(isWanted = true): KnownStreams {
  const { rows, loaded } = useRows('streams', isWanted ? {} : null, toStaleStream);
  // The cluster's row can say that all are read before the last of them have reached the page.
  const isReading = useSelected(
    'cluster',
    {},
    (cluster) => !loaded || cluster.rows[0]?.summary.reading !== null || rows.length < streamCountOf(cluster),
  );
  const [isKnown, setKnown] = useState(rows.length > 0 || !isReading);
  if (!isKnown && (rows.length > 0 || !isReading)) setKnown(true);
  return useMemo(() => ({ rows, loaded: loaded && isKnown, isReading }), [rows, loaded, isKnown, isReading]);
}

/** A table draws its first screenful over a few frames (ms). */
const screenfulDrawTime = 150;

const streamCountOf = ({ rows }: TopicListing<ClusterRow>) => rows[0]?.summary.streams ?? 0;

/**
 * The streams for the list, and until they are loaded its first screenful, or `null` if that is not there yet either.
 * The rest is requested once that is drawn, so that it does not delay it.
 */
export function useStreamList(): KnownStreams & { readonly first: readonly StreamModel[] | null } {
  const [wantsAll, setWantsAll] = useState(useEngine().rows('streams').listing.getState().loaded);
  const all = useStreams(wantsAll);
  const first = useRows('firstStreams', all.loaded ? null : {}, toStaleStream);
  const hasMore = useSelected('cluster', {}, streamCountOf) > first.rows.length;
  useEffect(() => {
    if (!first.loaded) return;
    const timer = setTimeout(() => setWantsAll(true), hasMore ? screenfulDrawTime : 0);
    return () => clearTimeout(timer);
  }, [first.loaded, hasMore]);
  return { ...all, ...useLateMarks(all), first: first.rows.length > 0 ? first.rows : null };
}

const noMetas: readonly MetaGroup[] = [];

/**
 * The rows that failure impact is computed from. This watches all streams, so use it only while servers are selected.
 */
export function useFailureImpactRows() {
  const servers = useServers().rows;
  const metas = useCluster()?.metas ?? noMetas;
  return { servers, metas, streams: useStreams() };
}

/** One stream by key. `null`: not in the model. `undefined`: its account has not been read yet. */
export function useStream(key: StreamKey | null): StreamModel | null | undefined {
  const row = useSelected('streams', {}, (listing) =>
    listing.loaded ? (listing.rows.find((stream) => stream.key === key) ?? null) : undefined,
  );
  const listed = useSelected('streams', {}, ({ rows }) => (row === null ? rows.length : Infinity));
  const account = key && streamPlace(key).account;
  const isBeingRead = useSelected('cluster', {}, ({ rows }) =>
    rows.some(({ accounts, summary }) => {
      if (listed < summary.streams) return true;
      const known = accounts.find(({ id }) => id === account);
      return known === undefined ? summary.reading !== null : known.streams === 'reading';
    }),
  );
  return useStaleIfEngineLost<StreamModel | null | undefined>(
    useLateMark(row === null && isBeingRead ? undefined : row),
    toStaleStream,
  );
}

/** The consumers of one stream, or none for `null`. The engine polls the stream's details while this is mounted. */
export function useConsumers(stream: StreamKey | null): TopicListing<ConsumerModel> {
  return useStaleRows(useLateMarks(useRows('consumers', stream && { stream })), toStaleConsumer);
}

/** One consumer, or none for `null`. In a large account, the engine asks for it alone. */
export function useConsumer(key: ConsumerKey | null): {
  readonly row: ConsumerModel | undefined;
  readonly loaded: boolean;
} {
  const place = key && consumerPlace(key);
  const listing = useRows('consumers', place && { stream: place.stream, consumer: place.name });
  const { rows, loaded } = useStaleRows(useLateMarks(listing), toStaleConsumer);
  return { row: rows[0], loaded };
}

/** The consumers of all streams. The engine polls every account's details while this is mounted. */
export function useAllConsumers(): TopicListing<ConsumerModel> {
  return useRows('consumers', {}, toStaleConsumer);
}
