import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { isServerMetadata } from '#domain/config/schema/server-metadata.ts';
import { field, fields, optional, size, type ReplyFields } from '#wire/decode.ts';
import { apiFamily } from '#wire/family.ts';
import { writeJson } from '#wire/write-json.ts';

/** The configuration from `STREAM.INFO`, to be sent back with one field changed. */
export const streamConfigReply = apiFamily<Extract<PreflightResult, { kind: 'streamConfig' }>>(
  'STREAM.INFO',
  (reply) => {
    const config = field(reply, 'config', fields);
    const metadata = ownMetadata(optional(config, 'metadata', fields, {}));
    const others = Object.entries(config).filter(([name]) => name !== 'num_replicas' && name !== 'metadata');
    const rest = metadata === null ? others : [...others, ['metadata', metadata] as const];
    return {
      kind: 'streamConfig',
      replicas: field(config, 'num_replicas', size),
      // Sorted, so that two reads can be compared whichever version responds.
      rest: writeJson(Object.fromEntries(rest.sort(([a], [b]) => (a < b ? -1 : 1)))),
    };
  },
);

/**
 * From 2.11 on, servers add their own keys to a stream's metadata, and accept requests that omit them.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_versioning.go#L22
 */
function ownMetadata(metadata: ReplyFields): ReplyFields | null {
  const own = Object.entries(metadata).filter(([name]) => !isServerMetadata(name));
  return own.length === 0 ? null : Object.fromEntries(own);
}
