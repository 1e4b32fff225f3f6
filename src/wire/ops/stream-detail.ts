import type { StreamConfigResult } from '#domain/account/queries.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { field, fields } from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';
import { storedOf } from '#wire/stored.ts';

/** The configuration in the reply to `STREAM.INFO`. */
export const streamDetailReply = apiFamily<StreamConfigResult>('STREAM.INFO', (reply) => {
  const { config, unknown } = readStreamConfig(exact(field(reply, 'config', fields)));
  return { config, unknown, stored: storedOf(reply) };
});
