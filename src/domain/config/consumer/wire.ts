import { isRecord } from '#lib/is-record.ts';
import { readConfig, type ParsedConfig, type UnknownField } from '#domain/config/schema/read.ts';
import { writeConfig, type JsonObject } from '#domain/config/schema/write.ts';
import { consumerFields, type ConsumerConfig } from './fields.ts';

/**
 * Parses a consumer configuration from a server, or as `nats consumer add --config` accepts it: bare, or within the
 * output of `nats consumer info --json`.
 */
export function readConsumerConfig(json: unknown): ParsedConfig<ConsumerConfig> {
  return readConfig(consumerFields, isRecord(json) && isRecord(json['config']) ? json['config'] : json);
}

/** The configuration in the body of CONSUMER.CREATE. An update also contains all fields. */
export function consumerSettings(config: ConsumerConfig, unknown: readonly UnknownField[] = []): JsonObject {
  return writeConfig(consumerFields, config, unknown);
}

/** The body of CONSUMER.CREATE. `action` is supported from 2.10 on; older servers create or update as needed. */
export function consumerRequest(
  stream: string,
  config: ConsumerConfig,
  action: 'create' | 'update',
  unknown: readonly UnknownField[] = [],
): JsonObject {
  return { stream_name: stream, config: consumerSettings(config, unknown), action };
}
