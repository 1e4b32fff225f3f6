import { jetstream } from '@nats-io/jetstream';
import { expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { HandoverChoices } from '#domain/handovers/handover.ts';
import { connectNatsJs } from '#testing/resend/applications.ts';
import { keyOf } from './conversion.ts';
import { startLab } from './lab.ts';
import { ask, readAll, Applications } from './traffic.ts';

const east = ['leaf1a', 'leaf1b', 'leaf1c'];
const [origin, mirror] = [keyOf('ORDERS', 'APP', 'edge1'), keyOf('STANDBY', 'APP', 'hub')];

it(
  'no acknowledged message is missing after a failover, a recovery and a failback',
  { timeout: 480_000 },
  async ({ onTestFinished }) => {
    const lab = await startLab(newestLine, {
      home: { topology: 'edge', names: ['n1', 'n2', 'n3', ...east], hubDomain: 'hub' },
    });
    const { home: cluster } = lab.clusters;
    const [inEast, inHub] = [new Applications('orders', 'east'), new Applications('orders', 'hub')];
    onTestFinished(async () => {
      await Promise.all([inEast.stop(), inHub.stop()]);
      await lab.dispose();
    });
    const run = async (choices: HandoverChoices) => {
      const { id, plan } = await lab.start(choices);
      const ended = await lab.rest(id);
      expect(ended).toMatchObject({ state: 'done' });
      return { plan, ended };
    };
    const homes = {
      east: { cluster, server: 'leaf1a', login: 'app', stream: 'ORDERS' },
      hub: { cluster, server: 'n1', login: 'app', stream: 'STANDBY' },
    } as const;
    const [eastClient, hubClient] = [await inEast.connect(homes.east), await inHub.connect(homes.hub)];
    await inEast.create(eastClient, 'ORDERS', { num_replicas: 3 });
    const link = { name: 'ORDERS', external: { api: '$JS.edge1.API' } };
    await ask(hubClient, 'STREAM.CREATE.STANDBY', { name: 'STANDBY', num_replicas: 3, mirror: link });
    await inEast.startWorkers(homes.east);
    inEast.publisher.start();
    const failover = { kind: 'failOver', stream: mirror, subjects: [] } as const;
    const [consumers, incidents] = [lab.page.watch('consumers', { stream: origin }), lab.page.watch('incidents')];
    await expect.poll(async () => (await lab.plan(failover)).figures).toMatchObject({ stranded: { most: 0 } });
    await expect
      .poll(() => consumers().filter(({ ackFloor }) => ackFloor.streamSeq > 500).length, { timeout: 90_000 })
      .toBe(3);
    await expect.poll(() => lab.origins()).toMatchObject([[mirror, { consumers: { length: 3 } }]]);

    for (const name of east) cluster.uplinks!.hold(name);
    const stalledAt = inEast.publisher.acknowledged.size;
    await waitFor(() => inEast.publisher.acknowledged.size > stalledAt + 300, {
      what: 'messages that the mirror lacks',
    });
    await inEast.publisher.stop();
    await inEast.stopWorkers();
    // The links are cut first, because a relay passes on what it holds when its connection ends.
    for (const name of east) cluster.uplinks!.cut(name);
    for (const name of east) await cluster.kill(name);
    // Nor does the service remember anything but what it has saved.
    await lab.service.stop('SIGKILL');
    await lab.startAgain();
    const { plan } = await run(failover);
    expect(plan).toMatchObject({ consumers: 3, figures: { subjects: ['orders.*'], stranded: { most: null } } });
    await inHub.startWorkers(homes.hub);
    inHub.publisher.start();
    await expect.poll(() => inHub.processed.size).toBeGreaterThan(600);

    for (const name of east) cluster.uplinks!.join(name);
    await Promise.all(east.map((name) => cluster.start(name)));
    const now = lab.page.watch('incidents');
    const twoOrigins = () =>
      now()
        .flatMap(({ findings }) => findings)
        .find(({ code, phase }) => code === 'twoOrigins' && phase === 'open');
    await expect.poll(twoOrigins, { timeout: 120_000 }).toMatchObject({ severity: 'P1' });
    expect(incidents().flatMap(({ findings }) => findings.map(({ code }) => code))).not.toContain('twoOrigins');
    // These have no id, and both streams store them.
    for (let n = 0; n < 20; n += 1) await jetstream(hubClient).publish('orders.none', `plain-${n}`);

    const recovered = await run({ kind: 'comeBack', stream: mirror, until: 'recover' });
    expect(recovered.ended.tally.recovered).toBeGreaterThanOrEqual(300);
    expect(recovered.ended.tally.inBoth).toBeGreaterThan(20);
    await expect.poll(twoOrigins, { timeout: 60_000 }).toBeUndefined();
    const again = await run({ kind: 'comeBack', stream: mirror, until: 'mirror' });
    expect(again.ended.tally).toEqual(recovered.ended.tally);

    const failback = { kind: 'failOver', stream: origin, subjects: [] } as const;
    await expect
      .poll(async () => (await lab.plan(failback)).figures, { timeout: 60_000 })
      .toMatchObject({ stranded: { most: 0 } });
    await run(failback);
    await inHub.stopWorkers();
    await inHub.startWorkers(homes.east);
    expect((await run({ kind: 'comeBack', stream: origin, until: 'mirror' })).ended.tally.recovered).toBe(0);
    await inHub.publisher.publish(30);
    await inHub.publisher.stop();

    const reader = await connectNatsJs(cluster, 'leaf1b');
    const stored = (await readAll(reader, 'ORDERS').finally(() => reader.close())).map(({ body }) => body);
    const acknowledged = [...inEast.publisher.acknowledged.keys(), ...inHub.publisher.acknowledged.keys()];
    expect(stored.toSorted()).toEqual(
      [...acknowledged, ...Array.from({ length: 20 }, (_, n) => `plain-${n}`)].toSorted(),
    );
    await expect.poll(() => inHub.unprocessed).toEqual([]);
    const { processed } = inHub;
    expect(inEast.unprocessed.filter((body) => !processed.has(body))).toEqual([]);
  },
);

it('refuses to fail over on 2.11', { timeout: 120_000 }, async ({ onTestFinished }) => {
  const lab = await startLab('2.11', { home: { topology: 'single', names: ['hub'] } });
  onTestFinished(() => lab.dispose());
  const client = await connectNatsJs(lab.clusters.home, 'hub');
  await ask(client, 'STREAM.CREATE.A', { name: 'A' });
  await ask(client, 'STREAM.CREATE.B', { name: 'B', mirror: { name: 'A' } }).finally(() => client.close());
  const obstacles = async () => (await lab.plan({ kind: 'failOver', stream: keyOf('B'), subjects: [] })).obstacles;
  await expect.poll(obstacles).toMatchObject([{ code: 'mirrorTooOld' }]);
});
