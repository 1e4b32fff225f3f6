import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { buildGoWorker, connectNatsJs, type WorkerKind } from './applications.ts';
import { firstLeader, Outage, type OutageCase } from './outage.ts';
import { startServedCluster, type ResendLab } from './served-cluster.ts';

const go = { pull: { library: 'nats.go', style: 'consume' }, push: { library: 'nats.go', style: 'push' } } as const;
const js = { pull: { library: 'nats.js', style: 'consume' }, push: { library: 'nats.js', style: 'push' } } as const;

/** Each round has each library, pulling and pushed to, and each way. */
const rounds = {
  'the service': [
    { ...js.pull, retention: 'interest', way: 'direct' },
    { ...js.push, retention: 'limits', way: 'named', forgetsIds: true },
    { ...go.push, retention: 'workqueue', way: 'alone' },
    { ...go.pull, retention: 'interest', way: 'alone' },
  ],
  'a leader': [
    { ...go.push, retention: 'limits', way: 'direct' },
    { ...js.pull, retention: 'limits', way: 'named' },
    { ...go.pull, retention: 'workqueue', way: 'alone' },
    { ...js.push, retention: 'workqueue', way: 'alone' },
  ],
} satisfies Record<string, readonly OutageCase[]>;

const keepInboxes: readonly WorkerKind[] = [
  ...(['iterate', 'consume singly', 'push to a group', 'legacy push'] as const).map((style) => ({ ...go.pull, style })),
  ...(['iterate', 'consume singly'] as const).map((style) => ({ ...js.pull, style })),
  { library: 'nats.ws', style: 'consume' },
];
const changeInboxes: readonly WorkerKind[] = [
  ...(['next', 'fetch', 'legacy fetch'] as const).map((style) => ({ ...go.pull, style })),
  ...(['next', 'fetch'] as const).map((style) => ({ ...js.pull, style })),
];

beforeAll(buildGoWorker, 600_000);

describe('applications', () => {
  async function begin(cases: readonly OutageCase[], failures: number, every?: number) {
    const served = await startServedCluster(newestLine);
    const client = await connectNatsJs(served.cluster, 'n3');
    const outages = cases.map((kind, index) => new Outage(served, client, `S${index}`, kind, failures));
    onTestFinished(async () => {
      await Promise.allSettled(outages.map((outage) => outage.stop()));
      await client.close();
      await served.dispose();
    }, 120_000);
    await Promise.all(outages.map((outage) => outage.fail(every)));
    return { served, outages };
  }

  describe('1,000 of 10,000 failed messages are processed once more', { timeout: 400_000 }, () => {
    it.for(Object.entries(rounds))('if %s is killed', async ([killed, cases]) => {
      const { served, outages } = await begin(cases, 1000);
      const all = (step: (outage: Outage) => Promise<unknown>) => Promise.all(outages.map(step));
      if (killed === 'a leader') await all((outage) => outage.moveLeaders());
      for (const outage of outages) outage.startLiveTraffic();
      await all((outage) => outage.plan(null));
      await all((outage) => outage.send(100));

      if (killed === 'a leader') {
        await untilSending(served, outages);
        await served.cluster.kill(firstLeader);
      }
      const doubts: number[] = [];
      for (let kills = 0; killed === 'the service' && kills < 3; kills += 1) {
        await untilSending(served, outages);
        await served.killAndStartService();
        await all(async (outage) => {
          await expect.poll(() => served.run(outage.run)?.state).toBe('interrupted');
          const { inDoubt } = await outage.plan(100);
          doubts.push(inDoubt);
        });
        await all(async (outage) => {
          await (await outage.plan(100)).start();
          await expect.poll(() => served.run(outage.run)?.state).toBe('running');
        });
      }

      await all(async (outage) => {
        const state = () => served.run(outage.run)?.state;
        await expect.poll(state, { timeout: 240_000 }).not.toBe('running');
        expect([state(), (await served.list({ run: outage.run })).trouble], outage.title).toEqual(['done', null]);
        if (killed === 'a leader' && outage.kind.way === 'direct')
          expect(await outage.settleLost()).toBeLessThanOrEqual(10);
        const { found, expected } = await outage.count(killed !== 'a leader');
        expect.soft(found, outage.title).toEqual(expected);
        expect.soft((await served.list(outage.filter)).total, outage.title).toBe(1000);
        const { retention, way } = outage.kind;
        if (retention !== 'limits' && way === 'alone')
          await expect.poll(() => outage.stored(), { message: outage.title }).toMatchObject({ messages: 0 });
      });
      if (killed === 'the service') expect(Math.max(...doubts), 'messages on their way at a kill').toBeGreaterThan(0);
      const findings = served.watch('findingRecords');
      await waitFor(() => findings().length > 0, { what: 'the findings' });
      const codes = (rows = findings()) => rows.map(({ code }) => code).filter((code) => code.startsWith('consumer'));
      // A finding that was open when the service was killed has no end on record.
      const open = () => codes(findings().filter(({ end, unseenSince }) => end === null && unseenSince === null));
      await expect.poll(open, { timeout: 40_000 }).not.toContain('consumerMaxDeliver');
      expect(codes(), 'a removed original is no loss').not.toContain('consumerMissed');
    });
  });

  it('direct delivery is offered only to workers that keep their inbox', { timeout: 300_000 }, async () => {
    const kinds = [...keepInboxes, ...changeInboxes];
    const cases = kinds.map((kind) => ({ ...kind, retention: 'limits', way: 'direct' }) as const);
    const { outages } = await begin(cases, 50, 1);
    for (const outage of outages) outage.startLiveTraffic();
    const judge = async (outage: Outage, index: number) => {
      const { direct, messages } = await outage.plan(null);
      const isOffered = index < keepInboxes.length;
      const expected = isOffered ? ['offered', 50] : ['shortLivedInboxes', 0];
      expect.soft([direct[0]?.offer.kind, messages], outage.title).toEqual(expected);
      if (!isOffered) return;
      await outage.send(null);
      const counted = await outage.count(true);
      expect.soft(counted.found, outage.title).toEqual(counted.expected);
      await expect.poll(() => outage.stored()).toMatchObject({ consumer_count: 2 });
    };
    await Promise.all(outages.map(judge));
  });
});

/** Resolves when each run has got further and one has just sent a message, so that a kill finds others on their way. */
async function untilSending(served: ResendLab, outages: readonly Outage[]): Promise<void> {
  const sent = ({ worker }: Outage) => [...worker.accepted.keys()].filter((body) => body.startsWith('bad')).length;
  const before = outages.map(sent);
  await waitFor(() => outages.every((one, index) => sent(one) > before[index]!), { what: 'progress', intervalMs: 5 });
  const any = outages[Math.floor(Math.random() * outages.length)]!;
  const seen = sent(any);
  await waitFor(() => sent(any) > seen, { what: 'a further message', intervalMs: 1 });
  expect(outages.map(({ run }) => served.run(run)?.state)).not.toContain('done');
}
