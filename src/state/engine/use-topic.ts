import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { TopicName, Topics } from '#contract/contract.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import { useEngine } from './engine-context.tsx';
import type { TopicListing } from './row-store.ts';
import { trust } from './trust.ts';
import { useStaleness } from './use-engine-state.ts';

const nothing = { rows: [], loaded: false } as const;
const notWatched = () => undefined;

/** Watches a topic and selects from its rows. With a `null` filter, nothing is watched and there are no rows. */
export function useSelected<Topic extends TopicName, Part>(
  topic: Topic,
  wanted: TopicFilter | null,
  select: (listing: TopicListing<Topics[Topic]>) => Part,
): Part {
  const client = useEngine();
  // Callers pass a new object on every render.
  const text = JSON.stringify(wanted);
  const filter = useMemo(() => trust<TopicFilter | null>(JSON.parse(text)), [text]);
  const subscribe = useCallback(
    (listener: () => void) => (filter === null ? notWatched : client.subscribe(topic, filter, listener)),
    [client, topic, filter],
  );
  return useSyncExternalStore(subscribe, () =>
    select(filter === null ? nothing : client.rows(topic, filter).listing.getState()),
  );
}

/**
 * While the engine is lost, its last rows stay but are marked stale. This is not needed when only the connection is
 * down, because the engine then marks each row itself.
 */
export function useStaleIfEngineLost<Part>(part: Part, toStale: (part: NonNullable<Part>) => Part): Part {
  const isLost = useStaleness() === 'engine';
  return useMemo(() => (isLost && part != null ? toStale(part) : part), [isLost, part, toStale]);
}

/** A topic's rows. `toStale` marks one, and must keep its identity. */
export function useRows<Topic extends TopicName>(
  topic: Topic,
  filter: TopicFilter | null = {},
  toStale?: (row: Topics[Topic]) => Topics[Topic],
): TopicListing<Topics[Topic]> {
  return useStaleRows(
    useSelected(topic, filter, (listing) => listing),
    toStale,
  );
}

/** The row of a topic that has at most one. */
export function useRow<Topic extends TopicName>(...watch: Parameters<typeof useRows<Topic>>): Topics[Topic] | null {
  return useRows(...watch).rows[0] ?? null;
}

/** The row of such a topic for each of several filters. */
export function useRowOfEach<Topic extends TopicName>(
  topic: Topic,
  wanted: readonly TopicFilter[],
): readonly (Topics[Topic] | undefined)[] {
  const client = useEngine();
  const text = JSON.stringify(wanted);
  const filters = useMemo(() => trust<readonly TopicFilter[]>(JSON.parse(text)), [text]);
  const subscribe = useCallback(
    (listener: () => void) => {
      const stops = filters.map((filter) => client.subscribe(topic, filter, listener));
      return () => stops.forEach((stop) => stop());
    },
    [client, topic, filters],
  );
  const read = useShallow(() => filters.map((filter) => client.rows(topic, filter).listing.getState().rows[0]));
  return useSyncExternalStore(subscribe, () => read(null));
}

export function useStaleRows<Row>(listing: TopicListing<Row>, toStale?: (row: Row) => Row): TopicListing<Row> {
  const mark = useStaleness() === 'engine' ? toStale : undefined;
  return useMemo(() => (mark ? { ...listing, rows: listing.rows.map(mark) } : listing), [listing, mark]);
}
