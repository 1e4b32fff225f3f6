import * as v from 'valibot';
import type { StreamingAddress } from './streaming-address.ts';

/** The origin of a monitoring port. The paths are Conclave's own. */
export const monitorOrigin = v.pipe(
  v.string(),
  v.regex(/^https?:\/\/[^\s/\\@?#]+\/?$/),
  v.url(),
  v.transform((text) => new URL(text).origin),
);

/** It becomes part of subjects. */
export const streamingClusterId = v.pipe(v.string(), v.regex(/^[^\s*>]+$/));

const socketUrl = v.pipe(v.string(), v.regex(/^wss?:\/\/[^\s/\\@?#]+(\/\S*)?$/), v.url());

export const streamingEntry = v.object({
  name: v.pipe(v.string(), v.nonEmpty()),
  clusterId: v.nullish(streamingClusterId, null),
  urls: v.pipe(v.array(socketUrl), v.minLength(1)),
  monitors: v.optional(v.array(monitorOrigin), []),
});

/** The setting `streaming` of `config.json`. */
export const streamingSetting = v.pipe(
  v.array(streamingEntry),
  v.check((systems) => new Set(systems.map(({ name }) => name)).size === systems.length),
);

/** What a page's policy must allow for these systems. */
export function streamingOrigins(systems: readonly StreamingAddress[]): string[] {
  return [
    ...new Set(systems.flatMap(({ urls, monitors }) => [...urls, ...monitors]).map((url) => new URL(url).origin)),
  ];
}
