import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { Watch } from '#testing/rule-table.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const flagged = three.kill('n3').withMetaRow('n3', { active: 60_000, current: false, offline: true });
const crashed = flagged.withMetaRow('n3', { active: 60_000, current: false, offline: false });
const started = () => new Watch().keep(three, 10_000);
const codeOf = ({ replay }: Watch) => replay.findings.find(({ id }) => id === 'serverDown:n3')?.code;

describe('a server whose SHUTDOWN event did not arrive', () => {
  it('is stopped if the meta leader flags it offline at once, for as long as it is gone', () => {
    const watch = started().keep(flagged, 10_000);
    expect(codeOf(watch)).toBe('serverStopped');
    expect(codeOf(watch.keep(flagged, 180_000))).toBe('serverStopped');
    expect(codeOf(watch.keep(three, 20_000).keep(crashed, 10_000))).toBe('serverSilent');
  });

  it('has crashed if the flag comes minutes later, or from a leader that has restarted since', () => {
    expect(codeOf(started().keep(crashed, 150_000).keep(flagged, 10_000))).toBe('serverSilent');
    expect(codeOf(started().keep(crashed, 10_000).keep(flagged.restart('n1', 19_000), 10_000))).toBe('serverSilent');
  });
});
