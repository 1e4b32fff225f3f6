import { streamPlace } from '../../../base/ids';
import type { ConsumerModel } from '../../model/cluster-model';
import type { FindingRule } from '../finding-rule';
import { bad, raiseAfter, unknown, type RuleResult } from '../hysteresis';
import { maxFindingsPerRule } from './stream-groups';

const codes = { stalled: 'consumerStalled', unbound: 'consumerUnbound' } as const;

/** Messages are unprocessed, and no client receives them. */
export const consumerDelivery: FindingRule = ({ consumers }) => {
  const found = [...consumers.values()].flatMap<RuleResult>((consumer) => {
    if (consumer.mark === 'unknown') return Object.values(codes).flatMap((code) => unknown(idOf(code, consumer)));
    return consumer.delivery === 'open' ? [] : verdict(codes[consumer.delivery], consumer);
  });
  const listed = found.filter(({ kind }) => kind === 'bad').slice(0, maxFindingsPerRule);
  return [...listed, ...found.filter(({ kind }) => kind === 'unknown')];
};

const idOf = (code: string, { key }: ConsumerModel) => `${code}:${key}`;

function verdict(code: (typeof codes)[keyof typeof codes], consumer: ConsumerModel): readonly RuleResult[] {
  const { key, name, stream, ackPending, pending } = consumer;
  const place = streamPlace(stream);
  return bad({
    id: idOf(code, consumer),
    code,
    severity: 'P2',
    subject: { kind: 'consumer', consumer: key },
    values: {
      account: place.account,
      stream: place.name,
      consumer: name,
      ackPending: String(ackPending),
      pending: String(pending ?? ''),
    },
    raiseAfter,
    since: null,
  });
}
