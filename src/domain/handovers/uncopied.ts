import { bucketOf } from '#domain/base/bucket-names.ts';
import { readConsumerConfig } from '#domain/config/consumer/wire.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { refusedConsumerSettings, refusedSettings, type CopyWay } from '#domain/copying/settings.ts';
import { textsIn } from './settings.ts';

/** Clients find a bucket or an object store by its stream's name, and read it while they write. */
export function isBucket({ name }: JsonObject): boolean {
  return textsIn(name).some((one) => bucketOf(one) !== null);
}

/** What rules a way of copying out: the name of a bucket, which only a snapshot keeps whole, or else the names of settings. */
export function uncopiedBy(
  way: CopyWay,
  streams: readonly JsonObject[],
  consumers: readonly JsonObject[] = [],
): readonly string[] {
  const bucket = way === 'snapshot' ? undefined : streams.find(isBucket);
  if (bucket !== undefined) return textsIn(bucket['name']);
  const ofStreams = streams.flatMap((settings) => refusedSettings(way, readStreamConfig(settings)));
  const ofConsumers = consumers.flatMap((settings) => refusedConsumerSettings(readConsumerConfig(settings)));
  return [...new Set([...ofStreams, ...ofConsumers])];
}
