import { describe, expect, it, vi } from 'vitest';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { damagedOn, leaderOf } from '#domain/actions/preconditions/group.ts';
import { nextRepairStep, type RepairWay } from '#domain/actions/rules/repair.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { verificationLab } from './lab.ts';

const slowly = { timeout: 60_000 };

describe.each(testedLines('2.10'))('on %s', { timeout: 240_000 }, (line) => {
  it('the counts alone keep a damaged leader from being kept, and the repair ends with every message everywhere', async () => {
    const { cluster, lab, fill, serve, stateOf } = await verificationLab(line);
    await fill('S');
    const service = await serve({}, 'admin');
    const stream = () => service.stream('S')!;
    await cluster.stop('n3');
    lab.loseBlock('n3', 'S');
    await cluster.start('n3');
    await cluster.waitUntilHealthy(60_000);
    await lab.lead('S', 'n3');
    expect((await stateOf('S')).messages).toBe(70);
    await expect.poll(() => [leaderOf(stream()), damagedOn(stream())], slowly).toEqual(['n3', ['n3']]);
    expect(service.codes()).not.toContain('replicasDiffer');
    const { key } = stream();
    await expect
      .poll(async () => (await service.plan({ kind: 'streamScale', stream: key, replicas: 1 })).permit, slowly)
      .toEqual({ kind: 'refused', reason: 'leaderDamaged' });

    const commands = (await service.holder.session!.modules!.get(ActionsModule).commands())!;
    // Scaling back from R1 takes a backup.
    const credentials = { kind: 'password', ...cluster.logins.app } as const;
    const signIn = { account: stream().account, urls: [], credentials, inboxPrefix: null };
    expect(await commands.accounts.connect(signIn, new AbortController().signal)).toMatchObject({ ok: true });
    const carryOut = async (command: Command) => {
      const allowed = await vi.waitFor(async () => {
        const plan = await service.plan(command);
        expect(plan.permit).toEqual({ kind: 'allowed' });
        return plan;
      }, slowly);
      return commands.run(allowed, new AbortController().signal);
    };
    const ruledOut: RepairWay[] = ['streamMove'];
    for (
      let step = nextRepairStep(stream(), 3, ruledOut);
      step !== null;
      step = nextRepairStep(stream(), 3, ruledOut)
    ) {
      const outcome = await carryOut(step);
      if (step.kind === 'streamScale' && step.replicas === 2 && damagedOn(stream()).length > 0) {
        expect(outcome).toMatchObject({ value: { kind: 'notVerified', reason: 'damagedChosen' } });
        ruledOut.push('streamScale');
      } else expect(outcome).toMatchObject({ value: { kind: 'verified' } });
    }
    for (const server of ['n1', 'n2', 'n3']) {
      await lab.lead('S', server);
      expect((await stateOf('S')).messages, `the messages on ${server}`).toBe(100);
    }
  });

  it('limits and acks that remove messages under traffic make no replica damaged', async () => {
    const { app, lab, create, serve } = await verificationLab(line);
    const configs = {
      AGE: { max_age: 1e9, duplicate_window: 1e8 },
      BYTES: { max_bytes: 50_000 },
      KEYS: { max_msgs_per_subject: 1 },
      QUEUE: { retention: 'workqueue' },
      INTEREST: { retention: 'interest' },
    };
    for (const [name, config] of Object.entries(configs)) await create(name, config);
    for (const name of ['QUEUE', 'INTEREST']) {
      app.connection.subscribe(`to.${name}`, { callback: (_, message) => void message.respond() });
      const config = { durable_name: 'worker', ack_policy: 'explicit', deliver_subject: `to.${name}` };
      await lab.api(`CONSUMER.CREATE.${name}.worker`, { stream_name: name, config });
    }
    const service = await serve({}, 'admin');
    const polls = new Set<unknown>();
    const damaged = new Set<string>();
    for (let sent = 0; polls.size < 8; sent += 1) {
      await Promise.all(
        Object.keys(configs).map((name) => app.request(`${name}.${sent % 50}`, 'x'.repeat(sent % 900))),
      );
      polls.add(service.model().rounds.get('placement')?.endedAt);
      for (const one of service.model().streams.values()) if (damagedOn(one).length > 0) damaged.add(one.name);
    }
    expect(service.model().streams.size).toBe(5);
    expect([...damaged]).toEqual([]);
  });
});
