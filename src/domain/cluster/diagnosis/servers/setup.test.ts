import { describe, expect, it } from 'vitest';
import { aCluster, at, clockSkew } from '#testing/builders.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import { n3Dead, reporting, three } from '#testing/server-states.ts';
import { worker } from '#testing/work-states.ts';
import { serverMs } from '#domain/base/time.ts';
import { serverRules } from './rules.ts';

const good = reporting();
const common = { good, unknown: n3Dead };
const day = 86_400_000;
const thresholds = { 'rollout-for': 20_000 };

function expiring(days: number) {
  const notAfter = serverMs(at(days * day) + clockSkew);
  const later = { block: 'mqtt', notAfter: serverMs(notAfter + 90 * day) };
  return reporting({ varz: { certificates: [{ block: 'tls', notAfter }, { block: 'cluster', notAfter }, later] } });
}

const running = (version: string) => three.changeServer('n3', { version });
const consuming = (version: string, ackPolicy: string) =>
  running(version).withStream('S', ['n3'], { consumers: [worker({}, { ackPolicy })], consumerCount: 1 });
const holding = (version: string, retention: 'interest' | 'limits', server = 'n3') =>
  running(version).changeServer('n1', { version: '2.15.3' }).withStream('S', [server], { config: true, retention });
const largePayload = { settings: new Map([['max_payload', '8388608']]) };

const cases: readonly RuleCase[] = [
  {
    ...common,
    code: 'certificateExpiring',
    severity: 'P1',
    says: /^A TLS certificate of n3 expires soon \| On n3, the certificate in tls, cluster expires in 2.d, at 2023-11-1/,
    bad: expiring(2),
    repaired: expiring(90),
    harmless: { 'a certificate with 15 days left': expiring(15) },
  },
  { ...common, code: 'certificateExpiring', when: 'in ten days', severity: 'P3', says: /10.d/, bad: expiring(10) },
  {
    ...common,
    code: 'certificateExpired',
    severity: 'P1',
    says: /^A TLS certificate of n3 has expired \| On n3, the certificate in tls, cluster expired at 2023-11-1/,
    bad: expiring(-1),
  },
  {
    ...common,
    code: 'clocksApart',
    severity: 'P3',
    says: /^The clock of n3 differs from the others \| n3 is 3(\.0)?.s ahead of n2\.$/,
    bad: reporting({ ahead: 3000 }),
    clearsWithin: 80_000,
    harmless: {
      'clocks that all differ from Conclave’s': reporting({ ahead: 60_000, on: ['n1', 'n2', 'n3'] }),
      'replies that are late for 15 s at a time': reporting((ms) => ({ ahead: ms % 30_000 < 15_000 ? -4000 : 0 })),
    },
  },
  {
    ...common,
    code: 'clocksApart',
    when: 'after a step back',
    severity: 'P2',
    says: /^The clock of n3 differs from the others \| n1 is 1.h ahead of n3\.$/,
    bad: reporting({ ahead: -3_600_000 }),
  },
  {
    ...common,
    code: 'lazySync',
    severity: 'advice',
    says: /^n3 acknowledges messages before they are on disk \| n3 syncs its files every 2.min\.$/,
    bad: reporting({ varz: { syncInterval: 120_000 } }),
  },
  {
    ...common,
    code: 'versionLosesAssets',
    severity: 'P3',
    says: 'n3 runs a version with a known fault | n3 runs 2.12.5, which can lose streams or consumers. This is fixed in 2.12.6.',
    bad: running('2.12.5'),
  },
  { ...common, code: 'versionLosesMessages', severity: 'advice', says: /fixed in 2\.14\.3/, bad: running('2.14.1') },
  { ...common, code: 'versionDiverges', severity: 'advice', says: /fixed in 2\.10\.28/, bad: running('2.10.27') },
  {
    ...common,
    code: 'versionSkipsMessages',
    severity: 'advice',
    says: /fixed in 2\.15\.4/,
    bad: consuming('2.15.3', 'all'),
    repaired: consuming('2.15.4', 'all'),
    harmless: { 'explicit acks': consuming('2.15.3', 'explicit') },
  },
  {
    ...common,
    code: 'versionPurgesStream',
    severity: 'advice',
    says: /n3 runs 2\.15\.2, which can purge .* fixed in 2\.15\.3/,
    bad: holding('2.15.2', 'interest'),
    repaired: holding('2.15.3', 'interest'),
    harmless: {
      'limits retention': holding('2.15.2', 'limits'),
      'a stream elsewhere': holding('2.15.2', 'interest', 'n1'),
    },
  },
  {
    ...common,
    code: 'versionsDiffer',
    severity: 'P3',
    says: 'n3 runs an older version than the rest of its cluster | n3 runs 2.14.10, and n1 runs 2.15.1.',
    bad: reporting({ cluster: running('2.14.10'), thresholds }),
  },
  {
    ...common,
    code: 'settingsDiffer',
    severity: 'P3',
    says: 'n3 is configured differently from its cluster | max_payload is 8388608 on n3, and 1048576 on n1.',
    bad: reporting({ varz: largePayload, thresholds }),
  },
];

ruleTable(cases, serverRules);

describe('servers that differ', () => {
  const found = (state: Parameters<typeof reporting>[0]) => new Watch().keep(reporting(state), 60_000).replay;

  it('are no problem during a rollout', () => {
    expect(found({ cluster: running('2.14.10') }).findings).toEqual([]);
    expect(found({ varz: largePayload }).findings).toEqual([]);
  });

  it('are no problem in different clusters', () => {
    const cluster = three.withServer('e1', { cluster: 'C2', version: '2.14.10' });
    expect(found({ cluster, thresholds }).findings).toEqual([]);
  });

  it('are advice if only the patch differs, and their settings are not compared', () => {
    const { findings, advice } = found({ cluster: running('2.15.0'), varz: largePayload, thresholds });
    expect(findings).toEqual([]);
    expect(advice).toContainEqual(expect.objectContaining({ code: 'versionsDiffer' }));
  });
});

it.each(['2.9.10', '2.10.10', '2.10.27', '2.11.17', '2.12.15', '2.14.10', '2.15.3'])('%s is no problem', (version) => {
  expect(new Watch().keep(aCluster().withServer('n1', { version }), 30_000).replay.findings).toEqual([]);
});

describe('a short-lived certificate', () => {
  it('is judged by its lifetime once it has been renewed', () => {
    const watch = new Watch().keep(expiring(0.3), 20_000).keep(expiring(1), 60_000);
    const severityAt = (days: number) => {
      watch.ms = Math.round(days * day);
      return watch.keep(expiring(1), 20_000).find('certificateExpiring')?.severity;
    };
    expect([0.01, 0.7, 0.85, 0.95].map(severityAt)).toEqual([undefined, undefined, 'P3', 'P1']);
  });
});
