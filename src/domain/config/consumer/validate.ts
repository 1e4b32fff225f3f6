import type { ConsumerContext } from './context.ts';
import { effectiveConsumer } from './effective.ts';
import type { ConsumerConfig } from './fields.ts';
import { ConsumerProblemCollector, type ConsumerProblem } from './rules.ts';
import { checkAcks, checkPriority, checkWorkQueue } from './rules-acks.ts';
import { checkCapacity, checkIdentity } from './rules-basic.ts';
import { checkDelivery, checkFilters } from './rules-delivery.ts';
import { checkEdit } from './rules-edit.ts';

/**
 * Finds what a server would reject, plus warnings, before a configuration is sent. Follows nats-server 2.15.1
 * (`checkConsumerCfg`, `checkNewConsumerConfig`, `jsClusteredConsumerRequest`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L703
 */
export function validateConsumer(config: ConsumerConfig, context: ConsumerContext): readonly ConsumerProblem[] {
  const problems = new ConsumerProblemCollector();
  const effective = effectiveConsumer(config, context);
  checkIdentity(config, context, problems);
  checkCapacity(effective, context, problems);
  checkAcks(config, effective, context, problems);
  checkDelivery(effective, context, problems);
  checkFilters(effective, context, problems);
  checkPriority(effective, problems);
  checkWorkQueue(effective, context, problems);
  checkEdit(effective, context, problems);
  return problems.found;
}
