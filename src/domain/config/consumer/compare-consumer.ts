import type { StreamName } from '#domain/base/ids.ts';
import {
  blockingProblems,
  configChanges,
  differingFields,
  emptyComparison,
  mergeUnknownFields,
  misreadProblems,
  readRequestedConfig,
  type ConfigComparison,
} from '#domain/config/schema/compare-config.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { ParsedConfig } from '#domain/config/schema/read.ts';
import type { ConsumerContext } from './context.ts';
import { consumerChanges } from './diff.ts';
import { effectiveConsumer } from './effective.ts';
import { consumerFields, nameOfConsumer, type ConsumerConfig } from './fields.ts';
import { natsConsumerAdd, natsConsumerEdit } from './nats-command.ts';
import { validateConsumer } from './validate.ts';
import { consumerRequest, consumerSettings, readConsumerConfig } from './wire.ts';

/** An existing consumer, from `CONSUMER.INFO`. */
export interface CurrentConsumer extends ParsedConfig<ConsumerConfig> {
  readonly created: string;
}

/** Both configurations are effective ones. `before`: `null` for a new consumer. */
export interface ConsumerEdit {
  readonly before: ConsumerConfig | null;
  readonly after: ConsumerConfig;
}

/** Compares a requested consumer configuration with the current one (`null` if there is none). */
export function compareConsumerConfig(
  text: string,
  present: CurrentConsumer | null,
  stream: StreamName,
  environment: Omit<ConsumerContext, 'edited'>,
): ConfigComparison & { readonly edit?: ConsumerEdit } {
  const { reading, problems } = readRequestedConfig(text, readConsumerConfig);
  const current = {
    present: present && jsonText(consumerSettings(present.config, present.unknown)),
    created: present?.created ?? '',
  };
  if (reading === null) return { ...emptyComparison, ...current, problems };
  // An update never changes the pause, whatever it requests.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4631
  const config = present === null ? reading.config : { ...reading.config, pauseUntil: present.config.pauseUntil };
  const unknown = mergeUnknownFields(reading.unknown, present?.unknown ?? []);
  const effective = effectiveConsumer(config, environment);
  const expected = { config: effective, unknown };
  const context = { ...environment, edited: present?.config ?? null };
  return {
    ...emptyComparison,
    ...current,
    name: nameOfConsumer(config),
    body: jsonText(consumerRequest(stream, config, present === null ? 'create' : 'update', unknown)),
    cli: present === null ? natsConsumerAdd(stream, config).text : natsConsumerEdit(stream, config),
    replicas: Number(effective.replicas),
    replicasNow: Number(present?.config.replicas ?? 0),
    // Current values that cannot be parsed would be lost by any update.
    problems: [
      ...problems,
      ...misreadProblems(present?.misread ?? []),
      ...blockingProblems(consumerFields, validateConsumer(config, context)),
    ],
    edit: { before: present?.config ?? null, after: effective },
    changes:
      present === null ? [] : configChanges(consumerFields, present, expected, markIn(present.config, effective)),
    differing:
      present === null
        ? []
        : differingFields(consumerFields, expected, present, lenientFields(reading.config, environment)),
  };
}

function markIn(before: ConsumerConfig, after: ConsumerConfig) {
  const changes = consumerChanges(before, after);
  return (field: string) => changes.find((one) => one.field === field)?.mark ?? ({ kind: 'free' } as const);
}

/**
 * Omitted fields that default to limits that are unknown: the account's are not read, and servers may not report
 * theirs.
 */
function lenientFields(
  { maxAckPending, maxRequestBatch }: ConsumerConfig,
  { serverLimits }: Pick<ConsumerContext, 'serverLimits'>,
): readonly (keyof typeof consumerFields)[] {
  const batch = maxRequestBatch === 0 && serverLimits === null;
  return [...(maxAckPending === 0 ? ['maxAckPending' as const] : []), ...(batch ? ['maxRequestBatch' as const] : [])];
}
