import { describe, expect, it } from 'vitest';
import { aCluster, at, live } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { Watch, type ClusterState } from '#testing/rule-table.ts';
import { statedTime } from '#testing/stated-times.ts';
import { describeFinding } from '#text/findings/finding-text.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const hour = 3_600_000;
const link =
  (state: 'reconnecting' | 'refused'): ClusterState =>
  (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: state }] });
const noResponse: ClusterState = (ms) => ({ observations: three.liveness(ms, { answered: [], interrupted: true }) });
const back: ClusterState = (ms) => ({ observations: [{ ...live(), at: at(ms) }, ...three.poll(ms)] });

describe.each([
  ['clusterUnreachable', 'without a connection', link('reconnecting'), /^Conclave cannot reach /],
  ['clusterUnreachable', 'with a connection on which nothing responds', noResponse, /^Conclave cannot reach /],
  ['conclaveRefused', 'with credentials that are refused', link('refused'), /refuses Conclave’s credentials$/],
] as const)('%s, %s', (code, _when, down, title) => {
  const raised = () => new Watch().keep(three, 10_000).keep(down, statedTime(code));

  it('is the only finding within the stated time, dated from the last response', async () => {
    const { findings } = raised().replay;
    expect(findings).toMatchObject([{ code, severity: 'P1', phase: 'open' }]);
    expect(findings[0]!.firstSeen - at(8000)).toBeLessThan(1000);
    const text = describeFinding(await englishTranslator(), findings[0]!);
    expect(text.title).toMatch(title);
    expect(JSON.stringify(text)).not.toMatch(/\{\{|undefined/);
  });

  it('holds, also across a sleep', () => {
    const watch = raised();
    const { id, firstSeen } = watch.find(code)!;
    watch.keep(down, 60_000).ms += hour;
    expect(watch.keep(down, 10_000).find(code)).toMatchObject({ id, firstSeen, phase: 'open' });
  });

  it('clears when servers respond again', () => {
    expect(raised().keep(back, 10_000).find(code)).toBeUndefined();
  });

  it('is not raised by short interruptions', () => {
    const watch = new Watch().keep(three, 10_000);
    for (let times = 0; times < 3; times += 1) {
      expect(watch.keep(down, 26_000).find(code)).toBeUndefined();
      watch.keep(back, 2000);
    }
  });

  it('is unknown after a sleep, until it has lasted again', () => {
    const watch = new Watch();
    watch.keep(three, 10_000).keep(down, 20_000).ms += hour;
    expect(watch.keep(down, 26_000).find(code)).toBeUndefined();
    expect(watch.keep(down, 10_000).find(code)).toBeDefined();
  });

  it('is not raised in a hidden page that runs once a minute', () => {
    const watch = new Watch().keep(three, 10_000);
    for (let minute = 0; minute < 30; minute += 1) watch.keep(down, 2000).ms += 58_000;
    expect(watch.find(code)).toBeUndefined();
  });
});
