import { aCluster, at } from '../../../../testing/builders';
import { ruleTable } from '../../../../testing/rule-table';

const three = aCluster().withServers('n1', 'n2', 'n3');

ruleTable([
  {
    code: 'serverSilent',
    severity: 'P2',
    says: 'n3 is not responding | No shutdown was announced.',
    good: three,
    bad: three.kill('n3').withMetaRow('n3', { active: 60_000, current: false }),
    unknown: (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] }),
  },
]);
