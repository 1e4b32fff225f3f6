import type { StreamConfigResult } from '../../domain/account/queries';
import { readStreamConfig } from '../../domain/config/stream/wire';
import { field, fields } from '../decode';
import { exact } from '../exact';
import { apiFamily } from '../family';
import { storedOf } from '../stored';

/** The configuration in the reply to `STREAM.INFO`. */
export const streamDetailReply = apiFamily<StreamConfigResult>('STREAM.INFO', (reply) => {
  const { config, unknown } = readStreamConfig(exact(field(reply, 'config', fields)));
  return { config, unknown, stored: storedOf(reply) };
});
