import { bad, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { clusterSubject } from './cluster-subject.ts';

const code = 'stateUnwritable';

/** Critical, because no action is sent without its audit entry on disk. */
export const stateUnwritable: FindingRule = ({ model, stateFault = null }) => {
  if (stateFault === null) return [];
  return bad({
    id: code,
    code,
    severity: 'P1',
    subjects: [clusterSubject(model)],
    values: { error: { text: stateFault } },
  });
};
