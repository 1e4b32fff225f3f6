import { err, ok, type Result } from '#lib/result.ts';
import { consumerKey, consumerPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { editList, type EditRefusal } from './edit.ts';
import { newConsumerEntry, newEntry, type ExpectedList, type Signature } from './expected-list.ts';

/** A conversion may leave these out. */
const leftOut = ['compression', 'persist_mode', 'first_seq'];

/** Expects of a converted stream what was saved, with what the conversion has set. `to`: `null` if it has left the cluster. */
export function withSuccessor(
  list: ExpectedList | null,
  [from, to]: readonly [StreamKey, StreamKey | null],
  model: ClusterModel,
  signature: Signature,
): Result<ExpectedList, EditRefusal> {
  const saved = list?.streams.get(from)?.config;
  if (list === null || saved === undefined) return err({ reason: 'noList' });
  const dropped = editList(list, { kind: 'drop', stream: from, consumer: null }, model, signature);
  if (!dropped.ok || to === null) return dropped;
  const stream = model.streams.get(to);
  if (!stream?.config) return err({ reason: 'reading' });
  const consumers = new Map(dropped.value.consumers);
  for (const [key, entry] of list.consumers)
    if (entry.stream === from)
      consumers.set(consumerKey(to, consumerPlace(key).name), newConsumerEntry(to, entry.config, signature.at));
  return ok({
    ...dropped.value,
    streams: new Map(dropped.value.streams).set(to, newEntry(converted(saved, stream.config), signature.at)),
    consumers,
    accountNames: new Map(list.accountNames).set(stream.account, stream.accountName),
  });
}

function converted(saved: ReportedStreamConfig, { retention, storage, replicas, other }: ReportedStreamConfig) {
  const kept = Object.entries(saved.other).filter(([name]) => !leftOut.includes(name));
  const set = Object.entries(other).filter(([name]) => leftOut.includes(name));
  return { ...saved, retention, storage, replicas, other: Object.fromEntries([...kept, ...set]) };
}
