import { describe, expect, it } from 'vitest';
import { TestTopology } from '#testing/topology.ts';
import { topologyIssues, type TopologyIssue } from './topology-issues.ts';

const five = new TestTopology().mesh('C1', ['n1', 'n2', 'n3', 'n4', 'n5']);

const reported = (topology: TestTopology) => topologyIssues(topology.model().links).map(text);

function text(oddity: TopologyIssue): string {
  return oddity.kind === 'link'
    ? `${oddity.mark} ${oddity.link.from}-${String(oddity.link.to)} ${oddity.link.state}`
    : `${oddity.mark} ${oddity.server} ${String(oddity.links.length)} ${oddity.trouble}`;
}

describe('link anomalies', () => {
  it('are empty while every link is healthy', () => {
    expect(reported(five)).toEqual([]);
  });

  it('are listed per link, worst first', () => {
    const odd = five.link('n1', 'n2', { seenBy: 'from' }).link('n4', 'n5', { seenBy: 'nobody' });
    expect(reported(odd)).toEqual(['crit n4-n5 missing', 'warn n1-n2 oneWay']);
  });

  it('are reported once for a server that is slow to all peers', () => {
    const slow = ['n1', 'n2', 'n4', 'n5'].reduce((next, name) => next.link(name, 'n3', { rtt: 40 }), five);
    expect(reported(slow)).toEqual(['warn n3 4 slow']);
  });

  it('are reported once for an unresponsive server', () => {
    expect(reported(five.server('n3', { presence: 'silent' }))).toEqual(['unknown n3 4 oneEnd']);
  });

  it('keep different problems of one server separate and list each link once', () => {
    const odd = ['n1', 'n2', 'n4']
      .reduce((next, name) => next.link(name, 'n3', { seenBy: 'nobody' }), five)
      .link('n3', 'n5', { seenBy: 'from' })
      .link('n1', 'n2', { seenBy: 'nobody' });
    expect(reported(odd)).toEqual(['crit n3 3 missing', 'crit n1-n2 missing', 'warn n3-n5 oneWay']);
    const all = topologyIssues(odd.model().links).flatMap((one) => (one.kind === 'link' ? [one.link] : one.links));
    expect(new Set(all.map(({ key }) => key)).size).toBe(5);
  });

  it('attribute a missing gateway to the server that lacks it', () => {
    const joined = new TestTopology()
      .mesh('EAST', ['e1', 'e2', 'e3'], { gateway: 'EAST' })
      .mesh('WEST', ['w1'], { gateway: 'WEST' })
      .join('gateway', 'w1', 'e1', { pool: 1, accounts: [] });
    expect(reported(joined)).toEqual(['crit e1-null missing', 'crit e2-null missing', 'crit e3-null missing']);
  });
});
