import { subjectsOverlap } from '#domain/base/subjects.ts';
import { failoverMarkIn } from '#domain/cluster/model/failover-mark.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { eachStream } from './row-rule.ts';

/** A mirror was promoted by a failover, and its old origin is back and listens on the same subjects. */
export function twoOrigins(): FindingRule {
  return eachStream<never>('twoOrigins', ({ model, row: { config } }) => {
    const mark = failoverMarkIn(config?.other['metadata']);
    const origin = mark && model.streams.get(mark.origin);
    if (!origin) return null;
    if (origin.group.leadership.kind !== 'led' || origin.config === null) return 'unknown';
    const subjects = origin.config.subjects.filter((one) => config?.subjects.some((own) => subjectsOverlap(one, own)));
    const values = { origin: origin.domain === '' ? origin.name : `${origin.name} (${origin.domain})`, subjects };
    return subjects.length === 0 ? null : { code: 'twoOrigins', severity: 'P1', values };
  });
}
