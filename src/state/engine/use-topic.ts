import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { TopicName, Topics } from '../../contract/contract';
import type { TopicFilter } from '../../engine/protocol';
import { useEngine } from './engine-context';
import type { TopicListing } from './row-store';
import { trust } from './trust';
import { useStaleness } from './use-engine-state';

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

export const whole = <Row>(listing: TopicListing<Row>) => listing;

/**
 * While the engine is lost, its last rows stay but are marked stale. This is not needed when only the connection is
 * down, because the engine then marks each row itself.
 */
export function useStaleIfEngineLost<Part>(part: Part, toStale: (part: NonNullable<Part>) => Part): Part {
  const isLost = useStaleness() === 'engine';
  return useMemo(() => (isLost && part != null ? toStale(part) : part), [isLost, part, toStale]);
}

export const eachOf =
  <Row>(toStale: (row: Row) => Row) =>
  (listing: TopicListing<Row>): TopicListing<Row> => ({ ...listing, rows: listing.rows.map(toStale) });
