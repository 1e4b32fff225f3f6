import { bucketOf } from '#domain/base/bucket-names.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { textsIn } from './settings.ts';

/** With these, a message means more than its subject, headers and body, and a copy does not keep that meaning. */
const specialSettings = ['allow_msg_counter', 'allow_msg_schedules', 'allow_msg_ttl', 'allow_rollup_hdrs', 'sources'];

/** What keeps these streams from being plain: the name of a bucket, or else the names of settings. */
export function specialFeatures(...streams: readonly JsonObject[]): readonly string[] {
  const bucket = streams.flatMap(({ name }) => textsIn(name)).find((name) => bucketOf(name) !== null);
  if (bucket !== undefined) return [bucket];
  return specialSettings.filter((name) => streams.some((settings) => Boolean(settings[name])));
}
