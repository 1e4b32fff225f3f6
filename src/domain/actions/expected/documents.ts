import { isRecord } from '#lib/is-record.ts';
import { count } from '#domain/base/count.ts';
import { consumerPlace, type AccountId, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { Disappearance } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { AssetConfig } from '#domain/replies/client-event.ts';
import { newConsumerEntry, newEntry, type ExpectedList } from './expected-list.ts';

/** An asset's key, the index of its configuration, and its subjects or filters. */
type StoredAsset<Key> = readonly [Key, number, readonly string[]];

/** Changes only when someone edits the list. Most configurations differ only in their subjects, and are stored once. */
interface ListDocument extends Pick<ExpectedList, 'saved' | 'edited'> {
  readonly accountNames: readonly (readonly [AccountId, string])[];
  readonly configs: readonly string[];
  readonly streams: readonly StoredAsset<StreamKey>[];
  readonly consumers: readonly StoredAsset<ConsumerKey>[];
}

/** What has been observed of the entries. */
interface TracesDocument {
  readonly positions: readonly (readonly [ConsumerKey, string, LocalMs, ServerMs | null])[];
  readonly gone: readonly (readonly [string, Disappearance])[];
}

export function listDocument(list: ExpectedList): ListDocument {
  const configs = new Map<string, number>();
  const indexOf = (config: AssetConfig) => {
    const text = JSON.stringify(config, (_, value: unknown) =>
      typeof value === 'bigint' ? { bigint: [String(value)] } : value,
    );
    if (!configs.has(text)) configs.set(text, configs.size);
    return configs.get(text) ?? 0;
  };
  const streams = Array.from(
    list.streams,
    ([key, { config }]) => [key, indexOf({ ...config, subjects: [] }), config.subjects] as const,
  );
  const consumers = Array.from(
    list.consumers,
    ([key, { config }]) => [key, indexOf({ ...config, filterSubjects: [] }), config.filterSubjects] as const,
  );
  const { saved, edited, accountNames } = list;
  return { saved, edited, accountNames: [...accountNames], configs: [...configs.keys()], streams, consumers };
}

/** Throws if the document is not a list. */
export function readList(document: unknown): ExpectedList {
  if (!isListDocument(document)) throw new Error('the list of expected assets is damaged');
  const { saved, edited } = document;
  const configs = document.configs.map(readConfig);
  const list = {
    saved,
    edited,
    accountNames: new Map(document.accountNames),
    streams: new Map(),
    consumers: new Map(),
  };
  for (const [key, index, subjects] of document.streams) {
    const config = configs[index];
    if (config && 'subjects' in config) list.streams.set(key, newEntry({ ...config, subjects }, saved.at));
  }
  for (const [key, index, filterSubjects] of document.consumers) {
    const config = configs[index];
    if (config && 'durable' in config)
      list.consumers.set(key, newConsumerEntry(consumerPlace(key).stream, { ...config, filterSubjects }, saved.at));
  }
  return list;
}

function readConfig(text: string): AssetConfig | null {
  const config: unknown = JSON.parse(text, (_, value: unknown) =>
    // In a list, because metadata could imitate a string.
    isRecord(value) && Array.isArray(value['bigint']) ? BigInt(String(value['bigint'][0])) : value,
  );
  return isConfig(config) ? config : null;
}

export function tracesDocument({ streams, consumers }: ExpectedList): TracesDocument {
  const positions: TracesDocument['positions'][number][] = [];
  const gone: TracesDocument['gone'][number][] = [];
  for (const [key, { floor, seenAt, streamCreated }] of consumers)
    if (floor !== null) positions.push([key, String(floor), seenAt, streamCreated]);
  for (const entries of [streams, consumers])
    for (const [key, entry] of entries) if (entry.gone) gone.push([key, entry.gone]);
  return { positions, gone };
}

export function restoreTraces({ streams, consumers }: ExpectedList, document: unknown): void {
  if (!isTracesDocument(document)) return;
  for (const [key, floor, seenAt, streamCreated] of document.positions) {
    const entry = consumers.get(key);
    if (entry) Object.assign(entry, { floor: count(BigInt(floor)), seenAt, streamCreated });
  }
  const gone = new Map(document.gone);
  for (const entries of [streams, consumers])
    for (const [key, entry] of entries) entry.gone = gone.get(key) ?? entry.gone;
}

/* Shallow checks are enough: the documents were written by this app, in this format version. */

function isListDocument(value: unknown): value is ListDocument {
  return hasLists(value, 'accountNames', 'configs', 'streams', 'consumers');
}

function isTracesDocument(value: unknown): value is TracesDocument {
  return hasLists(value, 'positions', 'gone');
}

function isConfig(value: unknown): value is AssetConfig {
  return isRecord(value) && isRecord(value['other']);
}

function hasLists(value: unknown, ...names: readonly string[]): boolean {
  return isRecord(value) && names.every((name) => Array.isArray(value[name]));
}
