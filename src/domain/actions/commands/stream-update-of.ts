import type { StreamKey } from '#domain/base/ids.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { ParsedConfig } from '#domain/config/schema/read.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import type { Command } from './command.ts';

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
