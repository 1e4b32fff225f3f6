import { isRecord } from '#lib/is-record.ts';
import { readConfig, type ParsedConfig, type UnknownField } from '#domain/config/schema/read.ts';
import { writeConfig, type JsonObject } from '#domain/config/schema/write.ts';
import { streamFields, type StreamConfig } from './fields.ts';

/**
 * Parses a stream configuration from a server, or as `nats stream add --config` accepts it: bare, or within the output
 * of `nats stream info --json`.
 */
export function readStreamConfig(json: unknown): ParsedConfig<StreamConfig> {
  return readConfig(streamFields, isRecord(json) && isRecord(json['config']) ? json['config'] : json);
}

/**
 * The body of STREAM.CREATE and STREAM.UPDATE. An update contains all fields: omitted ones revert to their defaults.
 */
export function streamRequest(config: StreamConfig, unknown: readonly UnknownField[] = []): JsonObject {
  return writeConfig(streamFields, config, unknown);
}
