import { approximate } from '../../../base/count';
import { bad, unknown, type FindingRule, type RuleResult } from '../finding-rule';
import { consumerSubject } from '../subjects';

const codes = { stalled: 'consumerStalled', unbound: 'consumerUnbound' } as const;

/** Messages are unprocessed, and no client receives them. */
export const consumerDelivery: FindingRule = ({ model }) =>
  [...model.consumers.values()].flatMap<RuleResult>((consumer) => {
    const { key, mark, delivery, ackPending, pending } = consumer;
    if (mark === 'unknown') return Object.values(codes).flatMap((code) => unknown(`${code}:${key}`));
    if (delivery === 'open') return [];
    return bad({
      id: `${codes[delivery]}:${key}`,
      code: codes[delivery],
      severity: 'P2',
      subjects: [consumerSubject(model, consumer)],
      values: { outstanding: approximate(ackPending), unprocessed: approximate(pending ?? 0) },
    });
  });
