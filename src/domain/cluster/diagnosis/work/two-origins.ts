import { subjectsOverlap } from '../../../base/subjects';
import { failoverMarkIn } from '../../model/failover-mark';
import type { FindingRule } from '../finding-rule';
import { eachStream } from './row-rule';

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
