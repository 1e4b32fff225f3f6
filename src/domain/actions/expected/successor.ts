import { err, ok, type Result } from '#lib/result.ts';
import { consumerKey, consumerPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { editList, type EditRefusal } from './edit.ts';
import { newConsumerEntry, type ExpectedList, type Signature } from './expected-list.ts';

/** Expects a converted stream as it is now, and its consumers as they were saved. `to`: `null` if it has left the cluster. */
export function withSuccessor(
  list: ExpectedList | null,
  [from, to]: readonly [StreamKey, StreamKey | null],
  model: ClusterModel,
  signature: Signature,
): Result<ExpectedList, EditRefusal> {
  if (!list?.streams.has(from)) return err({ reason: 'noList' });
  const dropped = editList(list, { kind: 'drop', stream: from, consumer: null }, model, signature);
  if (!dropped.ok || to === null) return dropped;
  const kept = editList(dropped.value, { kind: 'keep', stream: to, consumer: null }, model, signature);
  if (!kept.ok) return kept;
  const consumers = new Map(kept.value.consumers);
  for (const [key, { stream, config }] of list.consumers)
    if (stream === from)
      consumers.set(consumerKey(to, consumerPlace(key).name), newConsumerEntry(to, config, signature.at));
  return ok({ ...kept.value, consumers });
}
