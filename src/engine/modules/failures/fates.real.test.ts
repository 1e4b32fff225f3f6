import { beforeAll, describe, expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { FatesQuery } from '#contract/features/failures.ts';
import type { ConsumerFate } from '#domain/failures/fate.ts';
import { followFates } from '#state/messages/follow-fates.ts';
import type { ClientPage } from '#testing/engine/client-page.ts';
import { appStream, writingWorld } from '#testing/engine/writing-world.ts';
import { valueOf } from '#testing/nats-home.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';

const patiently = { timeout: 40_000, interval: 250 };
const wordOf = (fate: ConsumerFate) => (fate.state === 'unknown' ? fate.doubt : fate.state);

describeLines()('what became of a message on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);
  let client: ClientPage;
  let ids = 0;

  const create = (name: string) => world.create(name, { allow_rollup_hdrs: false });
  const publish = (subject: string) =>
    world
      .outside()
      .jetstream()
      .publish(subject, 'body', { ...retryingPublishOptions, msgID: String((ids += 1)) });

  function consumer(stream: string, name: string, config: object = {}) {
    const whole = { durable_name: name, ack_policy: 'explicit', ack_wait: 3600e9, ...config };
    return world.api(`CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config: whole });
  }

  /** Takes the next message for each reply. An empty one is not sent. */
  async function work(stream: string, name: string, ...replies: readonly string[]) {
    // A delivered message has its own subject, by which a shared inbox would not know it.
    const request = (subject: string, body: string) =>
      world.outside().request(subject, body, { timeout: 20_000, noMux: true });
    for (const reply of replies) {
      const message = await request(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`, '1');
      if (reply !== '') await request(message.reply!, reply);
    }
  }

  /** Opens a message as a page does, and returns a function that reads its state at each consumer. */
  async function open(name: string, seq: number) {
    const stream = appStream(name);
    const message = () => client.ask('message', { stream, at: { kind: 'sequence', seq } });
    const { subject, time } = valueOf(await message())!;
    const fates = (query: FatesQuery) => client.page.call('messageFates', query);
    const read = followFates({ stream, seq, subject, time }, { fates, message });
    return async () => Object.fromEntries(valueOf(await read()).fates.map((fate) => [fate.consumer, wordOf(fate)]));
  }

  const expectFates = async (name: string, seq: number, expected: Readonly<Record<string, string>>) =>
    expect.poll(await open(name, seq), patiently).toEqual(expected);

  beforeAll(async () => {
    for (const name of ['EACH', 'EARLY', 'EDITED', 'RESET', 'GONE', 'PURGED']) await create(name);
    for (const name of ['acks', 'terminates', 'holds', 'idle']) await consumer('EACH', name);
    await consumer('EACH', 'givesUp', { max_deliver: 1, ack_wait: 1e8 });
    await consumer('EACH', 'other', { filter_subject: 'EACH.b' });
    await consumer('EACH', 'noAcks', { ack_policy: 'none', ack_wait: 0 });
    for (const name of ['acksAll', 'terminatesAll']) await consumer('EACH', name, { ack_policy: 'all' });
    for (const name of ['EARLY', 'RESET', 'GONE', 'PURGED']) await consumer(name, 'worker');
    await consumer('EDITED', 'worker', { filter_subject: 'EDITED.a' });
    await publish('EARLY.a');
    await work('EARLY', 'worker', '+TERM');
    client = await world.open('PURGED');
    const coverage = client.page.watch('advisoryCoverage');
    await coverage.until((rows) => rows.some((row) => row.account === 'APP' && row.state === 'received'), 'advisories');
    for (const name of ['EACH', 'EARLY', 'EDITED', 'RESET', 'GONE', 'PURGED']) {
      client.page.watch('consumers', { stream: appStream(name) });
      const balance = client.page.watch('balances', {
        stream: appStream(name),
        consumer: name === 'EACH' ? 'terminatesAll' : 'worker',
      });
      await balance.until((rows) => rows.length > 0, 'a first reading', patiently.timeout);
    }
  });

  describe('a consumer', () => {
    it('has each state, and none that its ack floor only suggests', async () => {
      for (const subject of ['EACH.a', 'EACH.a']) await publish(subject);
      await work('EACH', 'acks', '+ACK');
      await work('EACH', 'terminates', '+TERM');
      await work('EACH', 'holds', '', '+ACK');
      await work('EACH', 'noAcks', '');
      await work('EACH', 'acksAll', '', '+ACK');
      await work('EACH', 'terminatesAll', '', '+TERM');
      // The advisory for max_deliver needs a pull that waits.
      const inbox = world
        .outside()
        .subscribe('pulled', { callback: () => undefined })
        .getSubject();
      world.outside().publish('$JS.API.CONSUMER.MSG.NEXT.EACH.givesUp', '9', { reply: inbox });
      await expectFates('EACH', 1, {
        acks: 'acknowledged',
        acksAll: 'acknowledged',
        terminates: 'failed',
        givesUp: 'failed',
        holds: 'delivered',
        noAcks: 'delivered',
        idle: 'waiting',
        other: 'filteredOut',
        terminatesAll: 'laterTerminated',
      });
    });

    it('that has passed a message unseen, or has started after it, leaves it unknown', async () => {
      await consumer('EARLY', 'late', { deliver_policy: 'new' });
      await expectFates('EARLY', 1, { worker: 'unwatched', late: 'laterStart' });
    });

    it('whose filter is widened has not acknowledged what the old one left out', async () => {
      for (const subject of ['EDITED.b', 'EDITED.a']) await publish(subject);
      await work('EDITED', 'worker', '+ACK');
      await expectFates('EDITED', 2, { worker: 'acknowledged' });
      await consumer('EDITED', 'worker', { filter_subject: 'EDITED.*' });
      await expectFates('EDITED', 1, { worker: 'filterChanged' });
    });

    it('that is reset has not acknowledged what it skips, and is due what it had failed', async () => {
      for (const subject of ['RESET.a', 'RESET.a', 'RESET.a']) await publish(subject);
      await work('RESET', 'worker', '+TERM');
      await expectFates('RESET', 1, { worker: 'failed' });
      const balance = client.page.watch('balances', { stream: appStream('RESET'), consumer: 'worker' });
      const failedBy = Date.now();
      await balance.until(([row]) => (row?.asOf ?? 0) > failedBy, 'a reading after the failure', patiently.timeout);
      await world.api('CONSUMER.RESET.RESET.worker', { seq: 3 });
      await expectFates('RESET', 2, { worker: 'reset' });
      await world.api('CONSUMER.RESET.RESET.worker', { seq: 1 });
      await expectFates('RESET', 1, { worker: 'waiting' });
    });

    it('has not acknowledged a message that was removed while it was open', async () => {
      await publish('GONE.a');
      await work('GONE', 'worker', '+ACK');
      await expectFates('GONE', 1, { worker: 'acknowledged' });
      for (const subject of ['GONE.a', 'GONE.a']) await publish(subject);
      const read = await open('GONE', 2);
      await expect.poll(read, patiently).toEqual({ worker: 'waiting' });
      await world.manager().streams.deleteMessage('GONE', 2);
      await work('GONE', 'worker', '+ACK');
      await expectFates('GONE', 3, { worker: 'acknowledged' });
      expect(await read()).toEqual({ worker: 'removed' });
    });

    it('may have been moved by the purge of another subject', async () => {
      for (const subject of ['PURGED.a', 'PURGED.b']) await publish(subject);
      await work('PURGED', 'worker', '+ACK');
      await expectFates('PURGED', 1, { worker: 'acknowledged' });
      await world.api('STREAM.PURGE.PURGED', { filter: 'PURGED.b' });
      await expectFates('PURGED', 1, { worker: 'purge' });
    });
  });
});
