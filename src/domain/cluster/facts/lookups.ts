import type { ConsumerName, StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { ConsumerLookup } from '#domain/replies/listed.ts';
import { nextAsset, type ListedAsset, type ServerInfos } from './api-facts.ts';

/** What is known of a stream's consumers from requests of their own. */
export interface StreamLookups {
  /** When the latest of them was sent. */
  readonly askedAt: LocalMs;
  /** When all were last listed. One that is not among the items did not exist then. */
  readonly listedAt: LocalMs | null;
  readonly items: ReadonlyMap<ConsumerName, ListedAsset<ReportedConsumer>>;
}

/** Of two replies about one consumer, that to the later request wins. Streams not asked for within `keptFor` are dropped. */
export function foldLookup(
  all: ReadonlyMap<StreamKey, StreamLookups> | undefined,
  lookup: ConsumerLookup,
  servers: ServerInfos,
  keptFor: DurationMs,
): ReadonlyMap<StreamKey, StreamLookups> {
  const { stream, askedAt, isAll } = lookup;
  const next = new Map([...(all ?? [])].filter(([, one]) => one.askedAt > askedAt - keptFor));
  const known = next.get(stream);
  if ((known?.listedAt ?? 0) > askedAt) return next;
  const items = new Map(known?.items);
  for (const [name, item] of lookup.items) {
    const before = items.get(name);
    if (before === undefined || before.askedAt <= askedAt) items.set(name, nextAsset(before, item, lookup, servers));
  }
  if (isAll) for (const [name, item] of items) if (item.askedAt < askedAt) items.delete(name);
  return next.set(stream, {
    askedAt: localMs(Math.max(askedAt, known?.askedAt ?? 0)),
    listedAt: isAll ? askedAt : (known?.listedAt ?? null),
    items,
  });
}
