import { expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { encodedText, recordingPage } from '#testing/engine/held-session.ts';
import { served } from '#testing/levels/served.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers } from '#testing/recipes/servers.ts';
import { ConsumerTimesModule } from './module.ts';

const accounts = `accounts {
  "$SYS" { users: [ { user: admin, password: p } ]
    imports: [ { service: { account: A, subject: "$JS.API.>" }, to: "A.$JS.API.>" } ] }
  A { jetstream: enabled, exports: [ { service: "$JS.API.>", response_type: stream } ]
    users: [ { user: a, password: p }, { user: blind, password: p, permissions: { publish: { deny: "$JS.API.STREAM.MSG.GET.*" } } } ] }
}`;

describeLines('2.10', '2.12')('how far behind consumers are on %s', (line) => {
  it('is the age of the right message, changes nothing, and is unknown to a user who may not read', async () => {
    const [server] = await bareServers(line, 1);
    await server.start(server.config(accounts));
    const client = await clientOf(server, { user: 'a', pass: 'p' });
    const api = (what: string, body: object = {}) => client(`$JS.API.${what}`, body);
    await api('STREAM.CREATE.S', { name: 'S', subjects: ['S.*'] });
    const create = (name: string, config: object) =>
      api(`CONSUMER.CREATE.S.${name}`, {
        stream_name: 'S',
        config: { durable_name: name, ack_policy: 'explicit', ...config },
      });
    const timeOf = async (seq: number) =>
      Date.parse(((await api('STREAM.MSG.GET.S', { seq })) as { message: { time: string } }).message.time);
    const publish = async (subject: string) => {
      const time = await timeOf(((await client(subject, { card: 'secret' })) as { seq: number }).seq);
      await expect.poll(() => Date.now()).toBeGreaterThan(time + 2);
    };
    for (const subject of ['S.a', 'S.a', 'S.b', 'S.c']) await publish(subject);
    await create('new', { deliver_policy: 'new' });
    await publish('S.a');
    await api('STREAM.MSG.DELETE.S', { seq: 1 });
    await create('all', {});
    await create('filters', { filter_subjects: ['S.c', 'S.b'] });
    await create('holding', { filter_subject: 'S.c', ack_wait: 3600e9 });
    await create('unacked', { ack_policy: 'none' });
    await create('done', { deliver_policy: 'new' });
    // A delivery comes on the message's own subject, so this client does not take it for a reply.
    const pull = async (name: string, count: number) => {
      await client(`$JS.API.CONSUMER.MSG.NEXT.S.${name}`, { batch: 1 }, 0);
      await expect.poll(() => api(`CONSUMER.INFO.S.${name}`)).toMatchObject({ delivered: { consumer_seq: count } });
    };
    await pull('holding', 1);
    await pull('unacked', 1);
    // Message 2 is given up and 3 is acknowledged, while 4 stays outstanding.
    await create('failing', { max_deliver: 1, ack_wait: 3600e9 });
    const settle = (seq: number, word: string) => client(`$JS.ACK.S.failing.1.${seq}.${seq - 1}.0.0`, word);
    await pull('failing', 1);
    await pull('failing', 2);
    await settle(2, '-NAK');
    await pull('failing', 3);
    await settle(3, '+ACK');
    await expect
      .poll(() => api('CONSUMER.INFO.S.failing'))
      .toMatchObject({
        num_ack_pending: 1,
        ...(line === '2.15' && { ack_floor: { consumer_seq: 0 } }),
      });
    const oldest = { all: 2, failing: 4, filters: 3, holding: 4, new: 5, unacked: 3 };

    const open = (user: string) =>
      served({ server: `127.0.0.1:${server.place.ports.client}` }, { NATS_USER: user, NATS_PASSWORD: 'p' });
    const [admin, blind] = await Promise.all([open('admin'), open('blind')]);
    const page = recordingPage(admin.holder);
    const listed = page.watch('consumerList');
    const { book } = admin.holder.session!.modules!.get(ConsumerTimesModule).behind;
    const storedAt = (name: string) => {
      const [{ rows = [], sources = [] } = {}] = admin.model().consumersByStream.values();
      const index = rows.findIndex((row) => row.name === name);
      return index < 0 ? null : sources[index]!.stamp.time - (book.of(rows[index]!)?.least ?? NaN);
    };
    for (const [name, seq] of Object.entries(oldest))
      await expect.poll(() => storedAt(name), { message: name }).toBe(await timeOf(seq));
    await expect.poll(() => listed()?.filter(({ behind }) => behind !== null)).toHaveLength(7);
    expect(encodedText(page.messages)).not.toMatch(/secret|S\.a/);
    expect(await api('STREAM.INFO.S')).toMatchObject({ state: { messages: 4, consumer_count: 7 } });
    expect(await api('CONSUMER.INFO.S.all')).toMatchObject({ delivered: { consumer_seq: 0 } });

    await expect.poll(() => blind.holder.view!.rows('consumerList')?.size).toBe(7);
    const known = [...blind.holder.view!.rows('consumerList')!.values()].filter(({ behind }) => behind !== null);
    expect(known.map(({ name }) => name)).toEqual(['done']);
    page.close();
  });
});
