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
  {
    code: 'serverAbsent',
    severity: 'P2',
    says: 'n4 is not responding | It is a peer of the meta group, and has not responded since Conclave connected.',
    good: three,
    bad: three.withServer('n4', { up: false }),
    repaired: three.withServer('n4'),
    unknown: (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] }),
    harmless: { 'a server that joins': (_, elapsed) => three.withServer('n4', { up: elapsed > 0 }) },
  },
]);
