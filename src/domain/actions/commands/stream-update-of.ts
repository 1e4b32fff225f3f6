import type { StreamKey } from '../../base/ids';
import { jsonText } from '../../config/schema/json-text';
import type { ParsedConfig } from '../../config/schema/read';
import type { StreamConfig } from '../../config/stream/fields';
import { streamRequest } from '../../config/stream/wire';
import type { Command } from './command';

export type StreamUpdate = Extract<Command, { kind: 'streamUpdate' }>;

/** The update that makes one change to this configuration, and is refused if the stream has another by then. */
export function streamUpdateOf(
  stream: StreamKey,
  { config, unknown }: Pick<ParsedConfig<StreamConfig>, 'config' | 'unknown'>,
  change: (config: StreamConfig) => StreamConfig,
): StreamUpdate {
  const textOf = (one: StreamConfig) => jsonText(streamRequest(one, unknown));
  return { kind: 'streamUpdate', stream, config: textOf(change(config)), present: textOf(config) };
}
