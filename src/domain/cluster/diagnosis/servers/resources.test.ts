import { describe, expect, it } from 'vitest';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import { n3Dead, reporting, three, type Reported } from '#testing/server-states.ts';
import { TrendRecorder } from '#testing/trends.ts';
import { serverRules } from './rules.ts';

const good = reporting();
const common = { good, unknown: n3Dead };
const MiB = 2 ** 20;
const sized = { maxStorage: 100 * MiB, maxMemory: 100 * MiB };
const stored = (mebibytes: number) => reporting({ totals: { ...sized, storage: mebibytes * MiB } });
/** `n3` reports this, and load has to last for a minute only. */
const loaded = (report: (elapsed: number) => Reported) =>
  reporting((_, elapsed) => ({ thresholds: { 'load-for': 60_000 }, ...report(elapsed) }));

/** The trends after ten minutes in which the storage of `n3`, whose limit is 10 GB, was as given. */
function growing(storageAt: (seconds: number) => number, maxBytes?: number) {
  const clusterAt = (seconds: number) => {
    const storage = storageAt(seconds);
    const limit = maxBytes === undefined ? {} : { maxBytes };
    return three.changeServer('n3', { storage }).withStream('S', ['n3'], { config: true, bytes: storage, ...limit });
  };
  const { history } = new TrendRecorder().run(600, clusterAt);
  return (ms: number) => ({ observations: clusterAt(600).poll(ms), sources: { trends: history } });
}

const cases: readonly RuleCase[] = [
  {
    ...common,
    code: 'storageFull',
    severity: 'P1',
    says: /^n3 is running out of storage \| n3 uses 96\.0.MiB of 100.MiB \(96.?%\)\.$/,
    bad: stored(96),
    harmless: {
      '79 %': stored(79),
      'a server without a limit': reporting({ totals: { storage: 96, maxStorage: 'unlimited' } }),
      'a limit of zero': reporting({ totals: { maxStorage: 0 } }),
    },
  },
  {
    ...common,
    code: 'storageFull',
    when: 'beyond its limit',
    severity: 'P1',
    says: /^n3 is full and rejecting messages/,
    bad: stored(101),
  },
  { ...common, code: 'storageFull', when: 'at 90 %', severity: 'P2', says: /90/, bad: stored(90) },
  { ...common, code: 'storageFull', when: 'at 80 %', severity: 'P3', says: /80/, bad: stored(80) },
  {
    ...common,
    code: 'memoryStoreFull',
    severity: 'P1',
    says: /^n3 is running out of memory storage \| n3 uses 99\.0.MiB of 100.MiB/,
    bad: reporting({ totals: { ...sized, memory: 99 * MiB } }),
  },
  {
    ...common,
    code: 'storageReserved',
    severity: 'P3',
    says: /^n3 has little storage left to reserve \| On n3, streams reserve 95\.0.MiB of the 100.MiB in max_memory_store/,
    bad: reporting({ totals: { ...sized, reservedStorage: 10 * MiB, reservedMemory: 95 * MiB } }),
    harmless: { 'an unlimited reservation': reporting({ totals: { reservedStorage: 'unlimited' } }) },
  },
  {
    code: 'storageFullSoon',
    severity: 'P3',
    says: /^n3 will soon be out of storage \| .* At the rate of the last 10.min, it is full in about 1.h 41.min\.$/,
    good: growing(() => 1e9),
    bad: growing((seconds) => seconds * 1.5e6),
    unknown: three,
    harmless: {
      'a single jump': growing((seconds) => (seconds < 400 ? 0 : 5e9)),
      'growth that a stream’s limit will end': growing((seconds) => seconds * 1.5e6, 2e9),
      'a forecast far beyond what was observed': growing((seconds) => seconds * 2e5),
    },
  },
  {
    ...common,
    code: 'memoryHigh',
    severity: 'P3',
    says: /^n3 is short of memory \| n3 uses 95\.0.MiB, and its GOMEMLIMIT is 100.MiB\.$/,
    bad: loaded(() => ({ load: { memory: 95 * MiB }, varz: { memoryLimit: 100 * MiB } })),
  },
  {
    ...common,
    code: 'cpuHigh',
    severity: 'P3',
    says: /^n3 is short of CPU \| n3 uses 95.?% of the CPU available to it\. Cores: 2\.$/,
    bad: reporting({ load: { cpu: 190 }, varz: { maxProcs: 2 } }),
    harmless: {
      'two busy cores of four': reporting({ load: { cpu: 200 } }),
      'a peak of four minutes': reporting((_, elapsed) => ({ load: { cpu: elapsed < 240_000 ? 400 : 1 } })),
    },
  },
  {
    ...common,
    code: 'connectionsNearLimit',
    severity: 'P2',
    says: 'n3 is running out of connections | Connections on n3: 96 of 100.',
    bad: reporting({ load: { connections: 96 }, varz: { maxConnections: 100 } }),
    harmless: { 'no limit': reporting({ load: { connections: 96 }, varz: { maxConnections: 'unlimited' } }) },
  },
  {
    ...common,
    code: 'diskWait',
    severity: 'P3',
    says: 'n3 is waiting for its disk | Operations queued for the disk of n3, on average: 4.',
    bad: loaded((elapsed) => ({ varz: { diskWait: 4 * elapsed } })),
    clearsWithin: 100_000,
  },
  {
    ...common,
    code: 'apiErrors',
    severity: 'P3',
    says: /^JetStream API requests keep failing on n3 \| n3 rejects 80.?% of its requests\. Errors per minute: 240\.$/,
    bad: loaded((elapsed) => ({ totals: { apiErrors: elapsed / 250, apiTotal: elapsed / 200 } })),
    harmless: {
      'a small share': loaded((elapsed) => ({ totals: { apiErrors: elapsed / 250, apiTotal: elapsed } })),
    },
  },
  {
    ...common,
    code: 'clientsStalled',
    severity: 'advice',
    says: 'n3 keeps stalling publishers | Stalls per minute on n3: 600.',
    bad: loaded((elapsed) => ({ varz: { stalledClients: elapsed / 100 } })),
    clearsWithin: 100_000,
  },
  {
    ...common,
    code: 'connectionChurn',
    severity: 'advice',
    says: 'Many new connections keep arriving at n3 | New connections per minute on n3: 600.',
    bad: loaded((elapsed) => ({ varz: { totalConnections: 3 + elapsed / 100 } })),
    clearsWithin: 100_000,
  },
  {
    ...common,
    code: 'slowConsumers',
    severity: 'P3',
    says: /^n3 has had slow consumers \| New slow consumers on n3 in the last \d+.s: 2\.$/,
    bad: reporting({ load: { slowConsumers: 2 } }),
    repaired: reporting({ load: { slowConsumers: 2 } }),
    clearsWithin: 340_000,
    harmless: {
      'the counter of another process': reporting({ cluster: three.restart('n3', 0), load: { slowConsumers: 2 } }),
    },
  },
  {
    ...common,
    code: 'slowConsumerLinks',
    severity: 'P2',
    says: /^n3 cannot send fast enough to other servers \| Routes, .* in the last \d+.s: 1\.$/,
    bad: reporting({ varz: { slowLinks: { routes: 0, gateways: 1, leafs: 0 } } }),
    clearsWithin: 100_000,
    harmless: {
      'the route to a server that hung for a while': reporting((_, elapsed) => ({
        cluster: elapsed < 30_000 ? three.kill('n2') : three,
        varz: { slowLinks: { routes: elapsed < 20_000 ? 0 : 1, gateways: 0, leafs: 0 } },
      })),
    },
  },
];

ruleTable(cases, serverRules);

describe('servers with the same trouble', () => {
  const filled = (n2: number, n3: number) =>
    three.changeServer('n2', { storage: n2 * 1e8 }).changeServer('n3', { storage: n3 * 1e8 });

  it('share one finding, with the severity and evidence of the worst', () => {
    expect(new Watch().keep(filled(85, 96), 20_000).replay.findings).toMatchObject([
      { code: 'storageFull', severity: 'P1', subjects: [{ name: 'n3' }, { name: 'n2' }], values: { server: 'n3' } },
    ]);
  });

  it('keep it while one has recovered and the other is not responding', () => {
    const watch = new Watch().keep(filled(85, 96), 20_000).keep(filled(0, 96).kill('n3'), 60_000);
    expect(watch.find('storageFull')).toMatchObject({ phase: 'open' });
  });

  it('keep it down to 90 % of the threshold', () => {
    const watch = new Watch().keep(filled(0, 81), 20_000);
    expect(watch.keep(filled(0, 73), 60_000).find('storageFull')).toMatchObject({ phase: 'open', severity: 'P3' });
    expect(watch.keep(filled(0, 71), 60_000).find('storageFull')).toBeUndefined();
  });
});

it('slow consumers from before Conclave connected are no finding', () => {
  expect(new Watch().keep(reporting({ load: { slowConsumers: 9 } }), 60_000).replay.findings).toEqual([]);
});

it('slow consumers from some time during a sleep are no finding', () => {
  const watch = new Watch().keep(good, 20_000);
  watch.ms += 3_600_000;
  const later = reporting({ varz: { slowLinks: { routes: 0, gateways: 0, leafs: 1 } } });
  expect(watch.keep(later, 40_000).replay.findings).toEqual([]);
});

describe('a store that is 96 % full', () => {
  it.each([
    ['P3', 'limits that fit', [50, 46]],
    ['P1', 'limits that do not fit', [50, 60]],
    ['P1', 'a stream without a limit', [96, null]],
  ])('is %s with %s', (severity, _, limits) => {
    const cluster = limits.reduce(
      (built, limit, index) =>
        built.withStream(`S${index}`, ['n3'], { config: true, ...(limit === null ? {} : { maxBytes: limit * MiB }) }),
      three.withStream('ELSEWHERE', ['n1'], { config: true }),
    );
    const state = reporting({ cluster, totals: { ...sized, storage: 96 * MiB } });
    expect(new Watch().keep(state, 30_000).find('storageFull')).toMatchObject({ severity });
  });
});
