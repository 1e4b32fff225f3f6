import type { Limit } from '#domain/base/count.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ExistingStream } from './context.ts';
import { readStreamConfig } from './wire.ts';

/**
 * The account's streams whose configuration is in the model. The model keeps only part of it, but enough to detect
 * overlaps.
 */
export function existingStreams(
  { streams }: ClusterModel,
  place: { readonly account: AccountId; readonly domain: DomainName },
): readonly ExistingStream[] {
  return [...streams.values()].flatMap((stream) => {
    if (stream.account !== place.account || stream.domain !== place.domain) return [];
    const json = jsonOf(stream);
    return json === null ? [] : [{ name: stream.name, config: readStreamConfig(json).config }];
  });
}

function jsonOf({ name, config }: StreamModel): unknown {
  if (config === null) return null;
  const { other, subjects, retention, storage, replicas, discard, mirrorOf, sourcesOf } = config;
  return {
    ...other,
    name,
    subjects,
    retention,
    storage,
    discard,
    num_replicas: replicas,
    max_bytes: written(config.maxBytes),
    max_msgs: written(config.maxMessages),
    max_msgs_per_subject: written(config.maxMessagesPerSubject),
    max_msg_size: written(config.maxMessageSize),
    max_consumers: written(config.maxConsumers),
    mirror: mirrorOf === null ? null : { name: mirrorOf },
    sources: sourcesOf.map((origin) => ({ name: origin })),
    sealed: config.sealed,
  };
}

const written = (limit: Limit) => (limit === 'unlimited' ? -1 : limit);
