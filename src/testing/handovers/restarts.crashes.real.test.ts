/** A server that is down or restarts during a conversion can be reported as current, although its replica lacks messages. */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { request } from '#scripts/cluster/request.ts';
import { ReplicaLab } from '#testing/findings/replica-lab.ts';
import { buildGoWorker } from '#testing/resend/applications.ts';
import { Conversion, keyOf } from './conversion.ts';
import { killServiceAt, resumed, startWatchedLab, untilLastStep } from './interruptions.ts';
import type { HandoverLab } from './lab.ts';
import { ask } from './traffic.ts';

interface Jsz {
  account_details: { stream_detail?: { name: string; state: { first_seq: number } }[] }[];
}

beforeAll(buildGoWorker, 600_000);

describe('a handover', { timeout: 300_000 }, () => {
  let lab: HandoverLab;
  beforeAll(async () => {
    lab = await startWatchedLab();
  });
  beforeEach(() => lab.clusters.home.waitUntilHealthy(90_000), 100_000);
  afterAll(() => lab.dispose());

  async function firstSequenceOn(server: string, stream: string) {
    const { account_details } = (await lab.clusters.home.monitor(server, '/jsz?streams=true')) as Jsz;
    const streams = account_details.flatMap(({ stream_detail = [] }) => stream_detail);
    return streams.find(({ name }) => name === stream)?.state.first_seq;
  }

  it('switches to Interest retention only when a server that was down is back, which so keeps its messages', async () => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, {
      to: { renamed: true, retention: 'interest' },
      isForMirror: true,
    }).prepare();
    const { name, traffic, next } = conversion;
    const client = await traffic.connect(conversion.old);
    // This consumer needs every message.
    const config = { durable_name: 'idle', ack_policy: 'explicit' };
    await ask(client, `CONSUMER.CREATE.${name}.idle`, { stream_name: name, config });
    const { plan, saved } = await killServiceAt(lab, 2, conversion, () => home.kill('n2'));
    await untilLastStep(lab, saved);
    expect(await ask(client, `STREAM.INFO.${next.stream}`)).toHaveProperty('config.retention', 'limits');
    await home.start('n2');
    const ended = await resumed(lab, saved.id);
    await home.waitUntilHealthy(90_000);
    expect(await firstSequenceOn('n2', next.stream)).toBe(2);
    await conversion.judge(ended, plan, true);
  });

  it('keeps the old stream until a replica that has lost messages in a restart is rebuilt', async () => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, { to: { renamed: true }, isForMirror: true }).prepare();
    await conversion.addBallast();
    const { name, traffic, next } = conversion;
    const client = await traffic.connect(conversion.old);
    let server = '';
    const { plan, saved } = await killServiceAt(lab, 2, conversion, async () => {
      const { replicas } = (await ask(client, `STREAM.INFO.${next.stream}`))['cluster'] as {
        replicas: { name: string }[];
      };
      server = replicas[0]!.name;
      await home.stop(server);
      new ReplicaLab(home).loseBlock(server, next.stream);
      await home.start(server);
      await home.waitUntilHealthy(90_000);
    });
    expect(await lab.rest(saved.id)).toMatchObject({ state: 'stopped', trouble: { kind: 'replicaShort', server } });
    expect(await ask(client, `STREAM.INFO.${name}`)).toHaveProperty('state.first_seq', 2);

    await conversion.editCopy({ num_replicas: 1 });
    await expect.poll(() => firstSequenceOn(server, next.stream), { timeout: 30_000 }).toBeUndefined();
    await conversion.editCopy({ num_replicas: 3 });
    await conversion.judge(await resumed(lab, saved.id), plan, true);
  });

  it('does not switch if a damaged replica has become the old stream’s leader', async () => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, { to: { storage: 'memory' }, isForMirror: true }).prepare();
    await conversion.addBallast();
    const { name, traffic } = conversion;
    const replicas = new ReplicaLab(home);
    const { saved } = await killServiceAt(lab, 0, conversion, async () => {
      await home.stop('n2');
      replicas.loseBlock('n2', name);
      await home.start('n2');
      await home.waitUntilHealthy(90_000);
      await replicas.lead(name, 'n2');
    });
    expect(await resumed(lab, saved.id)).toMatchObject({ state: 'stopped', trouble: { kind: 'leaderDamaged' } });
    await replicas.lead(name, 'n1');
    await traffic.publisher.stop();
    const client = await traffic.connect(conversion.old);
    expect(await traffic.stored(client, name)).toHaveLength(traffic.publisher.acknowledged.size - 4);
    await lab.control(saved.id, 'abandon');
  });

  it('stops a failover whose origin in memory has restarted and taken messages', async () => {
    const { home } = lab.clusters;
    const api = (what: string, body?: object) => send(`$JS.API.${what}`, body);
    const send = (subject: string, body?: object) =>
      request(home.server('n3').clientPort, home.logins.app, subject, body);
    const origin = { name: 'LIVE', subjects: ['live'], storage: 'memory' };
    const { cluster } = (await api('STREAM.CREATE.LIVE', origin)) as { cluster: { leader: string } };
    await api('STREAM.CREATE.SPARE', { name: 'SPARE', mirror: { name: 'LIVE' }, num_replicas: 3 });
    for (let n = 0; n < 5; n += 1) await send('live', { n });
    // An outstanding acknowledgement keeps the run in its first step.
    await api('CONSUMER.CREATE.LIVE.C', {
      stream_name: 'LIVE',
      config: { durable_name: 'C', ack_policy: 'explicit' },
    });
    await api('CONSUMER.MSG.NEXT.LIVE.C');
    const choices = { kind: 'failOver', stream: keyOf('SPARE'), subjects: [] } as const;
    const losesNothing = { figures: { stranded: { most: 0 } } };
    await expect.poll(() => lab.plan(choices), { timeout: 60_000 }).toMatchObject(losesNothing);
    const { saved } = await killServiceAt(lab, 0, { choices }, async () => {
      await home.restart(cluster.leader);
      await home.waitUntilHealthy(90_000);
      expect(await send('live', { n: 5 })).toMatchObject({ stream: 'LIVE', seq: 1 });
    });
    expect(await lab.rest(saved.id)).toMatchObject({ state: 'stopped', trouble: { kind: 'differs', sequence: 1 } });
    expect(await send('live', { n: 6 })).toMatchObject({ stream: 'LIVE', seq: 2 });
    expect(await api('STREAM.INFO.SPARE')).toMatchObject({
      config: { mirror: { name: 'LIVE' } },
      state: { messages: 5 },
    });
  });
});
