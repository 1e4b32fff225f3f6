import { describe, expect, it } from 'vitest';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Triage } from '#domain/cluster/diagnosis/incident.ts';
import type { WebhookLevel } from '#domain/session/installation/webhook-status.ts';
import { AnnouncingService as Service } from '#testing/announcing-service.ts';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { noSessionFor } from './announcer.ts';
import { findAgainWithin } from './told.ts';
import { stopGrace } from './urgency.ts';

const replicated = aCluster().withServers('n1', 'n2', 'n3').withStream('THREE', ['n1', 'n2', 'n3']);
const withSingle = replicated.withStream('ONE', ['n3']);
const minute = 60_000;

const started = (cluster: TestCluster, level?: WebhookLevel) => new Service(level).keep(cluster, 10_000);

describe('a server that is lost', () => {
  it('makes one message with its consequences, and one at its end', () => {
    const service = started(withSingle).keep(withSingle.kill('n3'), 16_000);
    expect(service.messages).toMatchObject([
      {
        status: 'firing',
        name: 'serverSilent',
        severity: 'P1',
        title: 'n3 is not responding',
        cluster: 'C 1',
        end: null,
        url: 'http://console.test/#/c/C_1/overview?incident=serverDown%3An3',
      },
    ]);
    const [first] = service.messages;
    expect(first!.findings).toContainEqual(
      expect.objectContaining({ name: 'streamUnreachable', subjects: ['APP / ONE'] }),
    );
    expect(JSON.stringify(first)).not.toMatch(/\{\{|findings-/);
    service.keep(withSingle.kill('n3'), 2 * minute).keep(withSingle, 2 * minute);
    expect(service.sent).toEqual(['firing serverSilent', 'resolved serverSilent']);
    expect(service.messages[1]).toMatchObject({ incident: first!.incident, start: first!.start, endEstimated: false });
    expect(service.messages[1]!.id).not.toBe(first!.id);
  });

  it('is critical even as a P2, and another incident the next time', () => {
    const service = started(replicated);
    for (let times = 0; times < 2; times += 1) service.keep(replicated.kill('n3'), minute).keep(replicated, minute);
    expect(service.messages.map(({ status, severity }) => `${status} ${severity}`).join()).toBe(
      'firing P2,resolved P2,firing P2,resolved P2',
    );
    expect(new Set(service.messages.map(({ id }) => id)).size).toBe(4);
  });

  it('is not announced while it is muted, but gets its end if it was announced before', () => {
    const muted: Triage = {
      kind: 'muted',
      reason: 'work',
      until: at(1e9),
      by: null,
      at: at(0),
      severity: 'P1',
      count: 1,
      critical: [],
    };
    const service = started(replicated);
    service.triage = muted;
    expect(service.keep(replicated.kill('n3'), minute).sent).toEqual([]);
    service.triage = null;
    expect(service.keep(replicated.kill('n3'), 10_000).sent).toEqual(['firing serverSilent']);
    service.triage = muted;
    expect(service.keep(replicated, minute).sent).toEqual(['firing serverSilent', 'resolved serverSilent']);
  });
});

describe('a server that announces its stop', () => {
  const stopped = (cluster: TestCluster, level?: WebhookLevel) =>
    started(cluster, level)
      .announceStop(cluster, 'n3')
      .keep(cluster.kill('n3'), stopGrace - minute);

  it('makes no message if it is back in time, even with an R1 stream and at the level P2', () => {
    expect(stopped(withSingle, 'P2').keep(withSingle, 3 * minute).sent).toEqual([]);
  });

  it('is reported after the grace if a stream is unavailable, or at the level P2', () => {
    expect(stopped(withSingle).keep(withSingle.kill('n3'), 2 * minute).sent).toEqual(['firing serverStopped']);
    expect(stopped(replicated, 'P2').keep(replicated.kill('n3'), 2 * minute).sent).toEqual(['firing serverStopped']);
    expect(stopped(replicated).keep(replicated.kill('n3'), 2 * minute).sent).toEqual([]);
  });

  it('has no grace if a second stop costs the quorum', () => {
    const service = stopped(replicated).announceStop(replicated, 'n2').keep(replicated.kill('n2', 'n3'), 20_000);
    expect(service.messages[0]).toMatchObject({ status: 'firing', severity: 'P1' });
  });
});

describe('after a restart of the service', () => {
  const restarted = () => started(withSingle).keep(withSingle.kill('n3'), minute).restart();

  it('an incident that continues is neither repeated nor ended, until it ends', () => {
    const service = restarted().keep(withSingle.kill('n3'), findAgainWithin.other + minute);
    expect(service.sent).toEqual(['firing serverSilent']);
    expect(service.keep(withSingle, minute).sent).toEqual(['firing serverSilent', 'resolved serverSilent']);
  });

  it('an incident that is over gets its end once the rules have had their time', () => {
    const service = restarted().keep(withSingle, findAgainWithin.presence - 4000);
    expect(service.messages).toHaveLength(1);
    expect(service.keep(withSingle, 10_000).messages[1]).toMatchObject({ status: 'resolved', endEstimated: true });
  });

  it('an incident gets no end while there is no session', () => {
    const service = restarted().keepWithoutSession(findAgainWithin.other + minute);
    expect(service.sent).toEqual(['firing serverSilent', 'firing clusterUnreachable']);
  });

  it('a server gets no end while the others know it only by its id', () => {
    const service = restarted().keep(withSingle.killAndForget('n3'), findAgainWithin.other + minute);
    expect(service.sent).not.toContain('resolved serverSilent');
  });
});

describe('a reported incident that turns out to be a consequence', () => {
  const finding = (id: string, more: Partial<Finding> = {}): Finding => ({
    id,
    code: 'streamFull',
    severity: 'P1',
    subjects: [{ kind: 'cluster', name: id }],
    count: 1,
    causedBy: ['cause'],
    values: {},
    firstSeen: at(10_000),
    lastSeen: at(30_000),
    phase: 'open',
    ...more,
  });
  const [mild, reported, cause] = [
    finding('mild', { severity: 'P2' }),
    finding('reported'),
    finding('cause', { severity: 'P2' }),
  ];
  const merged = () =>
    started(replicated)
      .keep(replicated, 10_000, [mild, reported])
      .keep(replicated, 10_000, [{ ...cause, causedBy: [] }, mild, reported]);

  it('is not reported again under its cause', () => {
    expect(merged().sent).toEqual(['firing streamFull']);
  });

  it('does not end with one good poll', () => {
    const findings = [{ ...cause, causedBy: [] }, mild, { ...reported, phase: 'quiet' as const }];
    expect(merged().keep(replicated, 2000, findings).sent).toEqual(['firing streamFull']);
  });
});

describe('a service without a session', () => {
  it('says so once, also across a restart, and says when it has one', () => {
    const service = new Service().keepWithoutSession(noSessionFor - 2000);
    expect(service.sent).toEqual([]);
    service.keepWithoutSession(minute).restart().keepWithoutSession(minute);
    expect(service.messages).toMatchObject([
      { name: 'clusterUnreachable', severity: 'P1', cluster: 'prod', evidence: 'Nothing listens.' },
    ]);
    expect(service.keep(replicated, minute).sent).toEqual(['firing clusterUnreachable', 'resolved clusterUnreachable']);
  });
});
