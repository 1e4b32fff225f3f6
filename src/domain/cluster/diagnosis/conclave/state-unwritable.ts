import { bad, type FindingRule } from '../finding-rule';
import { clusterSubject } from './cluster-subject';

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
