import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#ui/translate.ts';

const deliverPolicies = ['all', 'last', 'new', 'by_start_sequence', 'by_start_time', 'last_per_subject'] as const;
const ackPolicies = ['none', 'all', 'explicit', 'flow_control'] as const;

/** Names a deliver policy that a server reported. One from a newer server is shown as reported. */
export function describeDeliverPolicy(t: Translate, reported: string): string {
  const policy = deliverPolicies.find((known) => known === reported);
  return policy === undefined ? literal(reported) : t(`consumer:policies.${policy}`);
}

/** Names an ack policy that a server reported. One from a newer server is shown as reported. */
export function describeAckPolicy(t: Translate, reported: string): string {
  const policy = ackPolicies.find((known) => known === reported);
  return policy === undefined ? literal(reported) : t(`consumer:acks.${policy}`);
}

/** Only a durable consumer always inherits the stream's replicas: an ephemeral one can have a single replica instead. */
export function describeReplicas(
  t: Translate,
  { replicas, durableName }: Pick<ConsumerConfig, 'replicas' | 'durableName'>,
): string {
  if (replicas !== 0) return formatCount(replicas);
  return t(durableName === '' ? 'consumer:byDefault' : 'consumer:asStream');
}
