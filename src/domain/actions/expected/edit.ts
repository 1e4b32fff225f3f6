import { err, ok, type Result } from '#lib/result.ts';
import { consumerKey, type ConsumerName, type StreamKey } from '#domain/base/ids.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { newConsumerEntry, newEntry, type ExpectedList, type Signature } from './expected-list.ts';
import { absentServer, isReading, unreadStreams } from './knowledge.ts';

export type ListEdit =
  /** Replaces the list with what exists now. */
  | { readonly kind: 'save' }
  /** `keep` adds or updates an entry. A stream is dropped with its consumers, and a consumer added with its stream. */
  | { readonly kind: 'keep' | 'drop'; readonly stream: StreamKey; readonly consumer: ConsumerName | null };

export type EditRefusal =
  | { readonly reason: 'notLive' | 'reading' | 'peersAway' | 'noList' | 'notStored' | 'notAvailable' }
  | { readonly reason: 'serverAway' | 'unread'; readonly name: string };

/** Servers create their own streams and consumers again when they need them. */
export function isListableStream({ key }: StreamModel): boolean {
  return !isSystemMade(key);
}

/** Servers remove one with an `inactive_threshold` by design. */
export function isListableConsumer({ stream, config }: ConsumerModel): boolean {
  if (config?.durable !== true || isSystemMade(stream)) return false;
  return config.other['sourcing'] !== true && (config.other['inactive_threshold'] ?? 0) === 0;
}

/** Returns a new list, which shares its unchanged entries with the old one. */
export function editList(
  list: ExpectedList | null,
  edit: ListEdit,
  model: ClusterModel,
  signature: Signature,
): Result<ExpectedList, EditRefusal> {
  if (edit.kind !== 'drop' && model.link !== 'live') return err({ reason: 'notLive' });
  if (edit.kind === 'save') return saveAll(model, signature);
  if (list === null) return err({ reason: 'noList' });
  const [streams, consumers] = [new Map(list.streams), new Map(list.consumers)];
  const key = edit.consumer === null ? null : consumerKey(edit.stream, edit.consumer);
  const edited = { ...list, edited: signature, streams, consumers };
  if (edit.kind === 'drop') {
    if (key === null) streams.delete(edit.stream);
    for (const [other, { stream }] of consumers) if (other === key || !streams.has(stream)) consumers.delete(other);
    return ok(edited);
  }
  const stream = model.streams.get(edit.stream);
  if (!stream?.config) return err({ reason: 'reading' });
  if (key === null || !streams.has(stream.key)) streams.set(stream.key, newEntry(stream.config, signature.at));
  if (key !== null) {
    const consumer = model.consumers.get(key);
    if (!consumer?.config) return err({ reason: 'reading' });
    const { floor = null, streamCreated = null, seenAt = consumer.asOf } = consumers.get(key) ?? {};
    consumers.set(key, { ...newConsumerEntry(stream.key, consumer.config, seenAt), floor, streamCreated });
  }
  return ok({ ...edited, accountNames: new Map(list.accountNames).set(stream.account, stream.accountName) });
}

function saveAll(model: ClusterModel, saved: Signature): Result<ExpectedList, EditRefusal> {
  const away = absentServer(model);
  if (away !== null) return err({ reason: 'serverAway', name: away });
  if (countUnnamedServers(model) > 0) return err({ reason: 'peersAway' });
  if (isReading(model)) return err({ reason: 'reading' });
  const unread = unreadStreams(model).find(isListableStream);
  if (unread) return err({ reason: 'unread', name: `${unread.accountName} / ${unread.name}` });
  const list = { saved, edited: null, accountNames: new Map(), streams: new Map(), consumers: new Map() };
  for (const stream of model.streams.values()) {
    const { key, account, accountName, config } = stream;
    if (config === null || !isListableStream(stream)) continue;
    list.streams.set(key, newEntry(config, saved.at));
    list.accountNames.set(account, accountName);
  }
  for (const consumer of model.consumers.values()) {
    const { key, stream, config, asOf } = consumer;
    if (config !== null && isListableConsumer(consumer))
      list.consumers.set(key, newConsumerEntry(stream, config, asOf));
  }
  return ok(list);
}
