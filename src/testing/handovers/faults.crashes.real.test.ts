import { jetstream } from '@nats-io/jetstream';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { conversionSteps } from '#domain/handovers/course.ts';
import { Launcher } from '#testing/findings/launcher.ts';
import { buildGoWorker } from '#testing/resend/applications.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { Conversion, type ConversionCase } from './conversion.ts';
import { killServiceAt, resumed, startWatchedLab, three, untilLastStep } from './interruptions.ts';
import { startLab, type HandoverLab } from './lab.ts';
import { useSmallDisks } from './small-disks.ts';
import { ask, readAll } from './traffic.ts';

const ways = {
  'a mirror': { one: { to: { storage: 'memory' }, isForMirror: true }, steps: conversionSteps('mirror', 2) },
  'a snapshot': { one: { to: { login: 'orders' } }, steps: conversionSteps('snapshot', 1) },
  'two snapshots': {
    one: { from: { retention: 'workqueue' }, to: { retention: 'limits' } },
    steps: conversionSteps('snapshot', 2),
  },
} as const satisfies Record<string, { one: ConversionCase; steps: unknown }>;

const atEachStep = (way: keyof typeof ways) =>
  ways[way].steps.map(({ name }, step) => ({ way, name, step, one: ways[way].one as ConversionCase }));

/** The ways share their last steps. Two snapshots add the time in which the original is deleted. */
const kills = [
  ...atEachStep('a mirror'),
  ...atEachStep('a snapshot').slice(0, 5),
  ...atEachStep('two snapshots').slice(4, 8),
];

beforeAll(buildGoWorker, 600_000);

describe('under traffic', { timeout: 300_000 }, () => {
  let lab: HandoverLab;
  beforeAll(async () => {
    lab = await startWatchedLab();
  });
  afterAll(() => lab.dispose());

  it.for(kills)(
    'by $way, it goes on after the service is killed at step $step, $name',
    async ({ step, one }, { skip }) => {
      const conversion = await new Conversion(lab, one).prepare();
      const { plan, saved, hasEnded } = await killServiceAt(lab, step, conversion);
      skip(hasEnded, 'The handover had ended before the kill.');
      await conversion.judge(await resumed(lab, saved.id), plan);
    },
  );

  it('is taken back after the service was killed while it copied', async () => {
    const conversion = await new Conversion(lab, ways['a mirror'].one).prepare();
    const { plan, saved } = await killServiceAt(lab, 0, conversion);
    expect(await lab.rest(saved.id)).toMatchObject({ state: 'interrupted' });
    await lab.control(saved.id, 'takeBack');
    await conversion.judge(await lab.rest(saved.id), plan);
  });

  it.for([
    { way: 'a mirror', step: 1 },
    { way: 'a mirror', step: 6 },
    { way: 'a snapshot', step: 2 },
    { way: 'two snapshots', step: 6 },
  ] as const)('by $way, it is taken back at step $step', async ({ way, step }) => {
    const conversion = await new Conversion(lab, ways[way].one).prepare();
    await conversion.addBallast();
    const takenBack = lab.atStep(step, () => lab.control(lab.saved()[0]!.id, 'takeBack'));
    const { id, plan } = await lab.start(conversion.choices);
    await takenBack;
    const ended = await lab.rest(id);
    expect(ended.state === 'takenBack' || ended.isReturning).toBe(true);
    await conversion.judge(ended, plan);
  });

  it('delivers again what a consumer has not acknowledged in time, and says how much', async () => {
    const conversion = await new Conversion(lab, ways['a mirror'].one).prepare();
    const { name } = conversion;
    const client = await conversion.traffic.connect(conversion.old);
    await ask(client, `CONSUMER.CREATE.${name}.slow`, {
      stream_name: name,
      config: { durable_name: 'slow', ack_policy: 'explicit' },
    });
    const next = async () => (await (await jetstream(client).consumers.get(name, 'slow')).next())!;
    const [second, third, fourth] = [await next(), await next(), await next()];
    for (const message of [second, fourth]) await message.ackAck();
    const { id, plan } = await lab.start(conversion.choices);
    const ended = await lab.rest(id);
    expect(plan.redelivered).toBeGreaterThanOrEqual(2);
    expect([ended.tally.redelivered, (await next()).seq, (await next()).seq]).toEqual([2, third.seq, fourth.seq]);
    await conversion.judge(ended, plan);
  });

  it('does not bring back a message that is deleted after it was mirrored', async () => {
    const conversion = await new Conversion(lab, ways['a mirror'].one).prepare();
    const { plan, saved } = await killServiceAt(lab, 1, conversion);
    const client = await conversion.traffic.connect(conversion.old);
    for (const seq of [2, 3, 100]) await conversion.delete(client, seq);
    await conversion.judge(await resumed(lab, saved.id), plan);
  });

  it('stops, and deletes nothing, if the copy lacks a message', async () => {
    const conversion = await new Conversion(lab, { to: { renamed: true }, isForMirror: true }).prepare();
    const { plan, saved } = await killServiceAt(lab, 1, conversion);
    const client = await conversion.traffic.connect(conversion.old);
    await ask(client, `STREAM.MSG.DELETE.${conversion.next.stream}`, { seq: 100 });
    expect(await resumed(lab, saved.id)).toMatchObject({
      state: 'stopped',
      trouble: { kind: 'differs', sequence: 100 },
    });
    // The comparison has passed this message before it stopped.
    await ask(client, `STREAM.MSG.DELETE.${conversion.next.stream}`, { seq: 50 });
    await conversion.delete(client, 100);
    await lab.control(saved.id, 'resume');
    expect(await lab.rest(saved.id)).toMatchObject({ state: 'stopped', trouble: { kind: 'differs', sequence: 50 } });
    await lab.control(saved.id, 'takeBack');
    await conversion.judge(await lab.rest(saved.id), plan);
  });

  it('stops, and deletes nothing, if a stream in memory starts again after it was compared', async () => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, {
      from: { storage: 'memory', num_replicas: 1 },
      to: { storage: 'file' },
      isForMirror: true,
    }).prepare();
    const { name, traffic } = conversion;
    const client = await traffic.connect(conversion.old);
    const { leader } = (await ask(client, `STREAM.INFO.${name}`))['cluster'] as { leader: string };
    // An outstanding message holds the conversion at its pause, after the comparison.
    await ask(client, `CONSUMER.CREATE.${name}.slow`, {
      stream_name: name,
      config: { durable_name: 'slow', ack_policy: 'explicit' },
    });
    await (await jetstream(client).consumers.get(name, 'slow')).next();
    const killed = lab.atStep(2, () => lab.service.stop('SIGKILL'));
    const { id } = await lab.start(conversion.choices);
    await killed;
    await traffic.publisher.stop();
    await home.kill(leader);
    await home.start(leader);
    await home.waitUntilHealthy(90_000);
    await traffic.publisher.publish(5);
    const stored = await readAll(client, name);
    expect(stored).toHaveLength(5);
    await lab.startAgain();
    expect(await lab.rest(id)).toMatchObject({ state: 'stopped', trouble: { kind: 'streamGone' } });
    await lab.control(id, 'abandon');
    expect(await readAll(client, name)).toEqual(stored);
    expect((await traffic.stored(client, `${name}_CONVERTING`)).length).toBeGreaterThan(290);
  });

  it('keeps a limit that a person has raised while it was stopped', async () => {
    const conversion = await new Conversion(lab, { to: { renamed: true }, isForMirror: true }).prepare();
    const { plan, saved } = await killServiceAt(lab, 1, conversion, () =>
      conversion.editCopy({ max_bytes: 50_000_000 }),
    );
    await conversion.judge(await resumed(lab, saved.id), plan);
  });

  it('leaves no mirror on a server that was down during the switch', async () => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, { to: { renamed: true }, isForMirror: true }).prepare();
    const { plan, saved } = await killServiceAt(lab, 2, conversion, () => home.kill('n2'));
    await untilLastStep(lab, saved);
    await home.start('n2');
    const ended = await resumed(lab, saved.id);
    const onRestarted = async () => JSON.stringify(await home.monitor('n2', '/jsz?streams=true&config=true'));
    await expect.poll(onRestarted).not.toContain(`"mirror":{"name":"${conversion.name}"`);
    expect(await onRestarted()).toContain(conversion.next.stream);
    await conversion.judge(ended, plan, true);
  });

  // The judge of plans kills servers during the conversions within an account.
  it.for([2, 3])('to another account, it goes on after the leader is killed at step %i', async (step) => {
    const { home } = lab.clusters;
    const conversion = await new Conversion(lab, ways['a snapshot'].one).prepare();
    const client = await conversion.traffic.connect(conversion.old);
    const { leader } = (await ask(client, `STREAM.INFO.${conversion.name}`))['cluster'] as { leader: string };
    const killed = lab.atStep(step, async () => {
      await home.kill(leader);
      await home.waitForMetaLeader();
      await home.start(leader);
      await home.waitUntilHealthy(90_000);
    });
    const { id, plan } = await lab.start(conversion.choices);
    await killed;
    await conversion.judge(await resumed(lab, id), plan, true);
  });
});

it.for([
  { way: 'a mirror', label: 'home', one: { to: { renamed: true }, isForMirror: true }, then: 'resume' },
  { way: 'a snapshot', label: 'other', one: { to: { cluster: 'other' } }, then: 'takeBack' },
] as const)(
  'by $way, no message is lost when the target’s disk is full',
  { timeout: 480_000 },
  async ({ label, one, then }, { onTestFinished }) => {
    const launcher = new Launcher(temporaryFolder(), (await ensureNatsServer({ line: newestLine })).path);
    const small = { ...three, binary: launcher.binary, clusterName: 'SMALL' };
    const lab = await startLab(newestLine, label === 'home' ? { home: small } : { home: three, other: small });
    onTestFinished(() => lab.dispose());
    const conversion = await new Conversion(lab, one).prepare();
    const { traffic } = conversion;
    await traffic.publisher.stop();
    await conversion.addBallast();
    // The stream takes 30 MB. Its own disk holds it, and half a copy.
    const enlarge = await useSmallDisks(lab.clusters[label]!, launcher, label === 'home' ? 45 : 15);
    traffic.publisher.start();
    // Until it has recognised a restarted cluster, the service does not write to its audit log.
    const { id, plan } = await waitFor(() => lab.start(conversion.choices), { what: 'the start', timeoutMs: 90_000 });
    const stopped = await lab.rest(id, 240_000);
    expect(stopped).toMatchObject({ state: 'stopped', step: 0 });
    await enlarge();
    await lab.control(id, then);
    await conversion.judge(await lab.rest(id), plan, true);
  },
);
