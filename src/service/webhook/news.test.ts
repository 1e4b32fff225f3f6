import { describe, expect, it } from 'vitest';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { workRules } from '#domain/cluster/diagnosis/work/rules.ts';
import { AnnouncingService } from '#testing/announcing-service.ts';
import { aCluster, at } from '#testing/builders.ts';
import { work, worker } from '#testing/work-states.ts';
import { formatMessage } from './formats.ts';

const minute = 60_000;

describe('an old group of findings', () => {
  const pods = Array.from({ length: 20 }, (_, index) => `pod${String(index)}`);
  const push = { deliverSubject: 'deliver.here' };
  const unbound = (...names: readonly string[]) =>
    work({ S: { consumers: names.map((name) => worker({ waiting: 0, pending: 40 }, push, name)) } });
  const reported = (names = pods) => new AnnouncingService('P2', workRules).keep(unbound(...names), 3 * minute);

  it('announces a new member, names it first, and reports its end alone', () => {
    const service = reported().keep(unbound(...pods, 'billing'), 2 * minute);
    expect(service.sent).toEqual(['firing consumerUnbound', 'firing consumerUnbound']);
    const { title, evidence, findings, incident } = service.messages[1]!;
    expect(title).toBe('APP / S / billing has no subscriber');
    expect(evidence).toContain('Newly affected: APP / S / billing (1 new, 21 in all). billing pushes');
    expect(findings[0]!.subjects[0]).toBe('APP / S / billing');
    expect(service.keep(unbound(...pods), 2 * minute).messages.slice(2)).toMatchObject([
      { status: 'resolved', incident },
    ]);
  });

  it('announces a member that fails again, although the group is no larger than it was', () => {
    const service = reported().keep(unbound(...pods.slice(2)), 2 * minute);
    expect(service.keep(unbound(...pods.slice(1)), 2 * minute).messages[1]?.title).toContain('pod1 has');
  });

  it('names only what failed while the service was stopped', () => {
    const service = reported().restart();
    service.keep(unbound(...pods.toReversed(), 'zebra'), 2 * minute);
    expect(service.messages.slice(1).map(({ title }) => title)).toEqual([
      expect.stringContaining('APP / S / zebra has'),
    ]);
  });

  it('is not repeated after an upgrade from a version that did not store its members', () => {
    const service = reported().restart(['told', 'isAddition', 'unseenSince']);
    expect(service.keep(unbound(...pods), 3 * minute).messages).toHaveLength(1);
    expect(service.keep(unbound(...pods, 'billing'), 2 * minute).messages).toHaveLength(2);
  });

  it('does not resolve a finding that it has absorbed', () => {
    const all = unbound(...pods, 'zebra');
    const service = reported(['zebra'])
      .restart()
      .keep(all, 2 * minute);
    expect(service.skip(30 * minute).keep(all, 10_000).sent).not.toContain('resolved consumerUnbound');
  });
});

const empty = aCluster().withServers('n1', 'n2', 'n3');
const cluster = empty.withStream('ORDERS', ['n1']);
const orders: FindingSubject = {
  kind: 'stream',
  stream: streamKey(domainName(''), accountId('APP'), streamName('ORDERS')),
  name: 'APP / ORDERS',
};
const loss: Finding = {
  id: 'loss',
  code: 'streamsDropped',
  severity: 'P1',
  subjects: [orders],
  count: 1,
  causedBy: ['serverDown:n1', 'serverDown:n2'],
  values: {},
  firstSeen: at(0),
  lastSeen: at(0),
  phase: 'open',
};
const full: Finding = { ...loss, id: 'full', code: 'streamFull' };
const withoutRules = (level: 'critical' | 'P2' = 'critical') => new AnnouncingService(level, () => []);

function down(): readonly Finding[] {
  return ['n1', 'n2'].map((name) => ({
    ...loss,
    id: `serverDown:${name}`,
    code: 'serverSilent',
    severity: 'P2',
    subjects: [serverSubject(serverName(name))],
    causedBy: [],
  }));
}

describe('a P1', () => {
  it.each([
    ['were announced', 20_000],
    ['were too short to be announced', 4000],
  ] as const)('that joins incidents which %s is announced once, and outlasts them', (_, outage) => {
    const service = withoutRules().keep(cluster, outage, down());
    const aboutLoss = () => service.sent.filter((one) => one.endsWith(loss.code));
    service.keep(cluster, 16_000, [loss]);
    expect(aboutLoss()).toEqual(['firing streamsDropped']);
    service.skip(6 * minute).keep(cluster, minute, [loss]);
    service.restart().keep(cluster, minute, [loss]);
    expect(aboutLoss()).toEqual(['firing streamsDropped']);
    service.keep(cluster, 10_000, []);
    expect(aboutLoss()).toEqual(['firing streamsDropped', 'resolved streamsDropped']);
  });

  const question: Finding = { ...loss, id: 'question', code: 'clusterUnrecognised', causedBy: [loss.id] };

  it.each([loss, question])('about a wiped cluster is not resolved by the answer, if $code came first', (first) => {
    const service = withoutRules().keep(cluster, 20_000, [first]).keep(cluster, 20_000, [loss, question]);
    service.keep(cluster, 2 * minute, [loss]);
    expect(service.sent).toEqual([...new Set([`firing ${first.code}`, 'firing streamsDropped'])]);
  });

  it('is announced although it was reported as a P2', () => {
    const service = withoutRules('P2').keep(cluster, 10_000, [{ ...full, severity: 'P2' }]);
    service.keep(cluster, minute, [full]).keep(cluster, 10_000, []);
    const sent = service.messages.map(({ status, severity }) => `${status} ${severity}`);
    expect(sent).toEqual(['firing P2', 'firing P1', 'resolved P2', 'resolved P1']);
  });
});

describe('an incident that vanishes from view', () => {
  const vanished = (finding: Finding, after = cluster) =>
    withoutRules()
      .keep(cluster, 10_000, [finding])
      .restart()
      .keep(after, 10_000)
      .skip(30 * minute)
      .keep(after, 10_000);

  it('is never resolved if it was a loss, although a stream of that name exists', () => {
    expect(vanished(loss).sent).toEqual(['firing streamsDropped', 'expired streamsDropped']);
  });

  it.each([
    ['its stream is gone', full, empty],
    ['its server is no longer listed', { ...full, subjects: [serverSubject(serverName('n9'))] }, cluster],
  ] as const)('is never resolved if %s, but expires after a day', (_, finding, after) => {
    const service = vanished(finding, after);
    expect(service.messages).toHaveLength(1);
    service
      .restart()
      .skip(24 * 60 * minute)
      .keep(after, 10_000)
      .skip(30 * minute)
      .keep(after, 10_000);
    expect(service.messages.map(({ status }) => status)).toEqual(['firing', 'expired']);
    for (const format of ['slack', 'alertmanager'] as const)
      expect(formatMessage(format, service.messages[1]!, at(0))).toContain('no recovery was seen');
  });

  it('is resolved once its stream is seen to be well', () => {
    expect(vanished(full).sent).toEqual(['firing streamFull', 'resolved streamFull']);
    const service = vanished(full, empty).keep(cluster, 10_000);
    expect(service.messages).toHaveLength(1);
    expect(service.skip(30 * minute).keep(cluster, 10_000).messages[1]?.status).toBe('resolved');
  });
});
