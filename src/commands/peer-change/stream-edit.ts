import { streamUpdateOf, type StreamUpdate } from '#domain/actions/commands/stream-update-of.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { readRequestedConfig } from '#domain/config/schema/compare-config.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';

type Change = (config: StreamConfig) => StreamConfig;

/** The update that applies a change to the stream's current configuration. `null`: that cannot be read. */
export async function editOf(deps: PipelineDeps, stream: StreamKey, change: Change): Promise<StreamUpdate | null> {
  const info = await streamClient(deps, streamPlace(stream)).info(streamDetailReply);
  return info.ok ? streamUpdateOf(stream, info.value, change) : null;
}

/** The same update for a stream that has undergone this change since the update was written. */
export function afterChange(update: StreamUpdate, change: Change): StreamUpdate {
  const { reading } = readRequestedConfig(update.config, readStreamConfig);
  const { kind, stream, config } = reading ? streamUpdateOf(update.stream, reading, change) : update;
  return { kind, stream, config };
}
