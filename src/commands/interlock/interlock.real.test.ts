import { expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import { ended, follow } from '#testing/engine/client-page.ts';
import { appStream, publicationTo, writingWorld } from '#testing/engine/writing-world.ts';
import { valueOf } from '#testing/nats-home.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { createCommands } from '#commands/create-commands.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const aborted = (reason: string) => ({ kind: 'aborted', reason });

describeLines('2.10')('between a plan and its confirmation, on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);

  async function write(subject: string, count: number) {
    for (let n = 0; n < count; n += 1)
      await world.outside().jetstream().publish(subject, bytes('x'), retryingPublishOptions);
  }

  /** Plans on a stream with ten messages on each of `a` and `b`. The returned function confirms. */
  async function planned(name: string, command: object, config: object = {}) {
    await world.create(name, config);
    await write(`${name}.a`, 10);
    await write(`${name}.b`, 10);
    const { page } = await world.open(name);
    const plan = await world.permitted(page, { stream: appStream(name), ...command } as Command);
    return {
      plan,
      confirm: async (change: object = {}) => valueOf(await page.call('runCommand', { ...plan, ...change })),
    };
  }

  const purge = { kind: 'streamPurge', filter: null, upToSequence: null, keep: null };

  it.for([
    { name: 'ALL', filter: null, left: 5 },
    { name: 'SOME', filter: 'SOME.a', left: 15 },
  ])('a purge of $name leaves the messages that have arrived', async ({ name, filter, left }) => {
    const { confirm } = await planned(name, { ...purge, filter }, { num_replicas: 3 });
    await write(`${name}.a`, 5);
    expect(await confirm()).toMatchObject({ kind: 'verified' });
    expect(await world.messagesIn(name)).toBe(left);
  });

  it('a purge that keeps the newest is refused if it would remove more, unless the count was seen to rise', async () => {
    const { plan, confirm } = await planned('KEEP', { ...purge, keep: 5 });
    await write('KEEP.a', 3);
    expect(await confirm()).toEqual(aborted('removesMessages'));
    expect(await world.messagesIn('KEEP')).toBe(23);
    expect(await confirm({ removes: { ...plan.removes, isRising: true } })).toMatchObject({ kind: 'verified' });
    expect(await world.messagesIn('KEEP')).toBe(5);
  });

  it('a lower limit is refused if it would remove more', async () => {
    const config = JSON.stringify({ name: 'LIMIT', subjects: ['LIMIT.>'], allow_rollup_hdrs: true, max_msgs: 15 });
    const { confirm } = await planned('LIMIT', { kind: 'streamUpdate', config });
    await write('LIMIT.a', 1);
    expect(await confirm()).toEqual(aborted('removesMessages'));
    expect(await world.messagesIn('LIMIT')).toBe(21);
  });

  it('a deletion takes the messages that have arrived too', async () => {
    const { confirm } = await planned('GOES', { kind: 'streamDelete' });
    await write('GOES.a', 5);
    expect(await confirm()).toMatchObject({ kind: 'verified' });
  });

  it.for([purge, { kind: 'streamDelete' }])('$kind spares a stream that was created again', async (command) => {
    const name = `AGAIN_${command.kind}`;
    const { confirm } = await planned(name, command);
    await world.manager().streams.delete(name);
    await world.create(name);
    await write(`${name}.a`, 20);
    expect(await confirm()).toMatchObject({ kind: 'aborted' });
    expect(await world.messagesIn(name)).toBe(20);
  });

  it('a rollup is refused if it would remove more', async () => {
    await world.create('ROLL');
    await write('ROLL.a', 3);
    const { ask, value } = await world.open('ROLL');
    const [stream, publication] = [appStream('ROLL'), publicationTo('ROLL.a', [['Nats-Rollup', 'sub']])];
    const { basis, messages } = await value('rollupPlan', { stream, ...publication });
    await write('ROLL.a', 1);
    const refused = await ask('publish', { stream, publication, rollup: { basis, atMost: messages } });
    expect(refused).toMatchObject({ error: { reason: 'rollupUnconfirmed' } });
    expect(await world.messagesIn('ROLL')).toBe(4);
  });

  it('a key and an object stay whose bucket was created again with the same revisions', async () => {
    const { views } = world.outside().jetstream();
    const fill = async (value: string) => {
      const [keys, objects] = [await views.kv('k'), await views.os('o')];
      await keys.put('key', value);
      await objects.putBlob({ name: 'file' }, bytes(value));
      return { keys, objects };
    };
    const first = await fill('seen');
    const { ask, value } = await world.open('OBJ_o');
    const [bucket, store] = [appStream('KV_k'), appStream('OBJ_o')];
    const [key] = await value('keyHistory', { stream: bucket, key: 'key' });
    const { revision, modified } = (await value('objectList', { stream: store })).objects[0]!;
    await Promise.all([first.keys.destroy(), first.objects.destroy()]);
    const { keys, objects } = await fill('unseen');

    const purgeOfKey = { kind: 'purge', revision: key!.revision } as const;
    expect([
      await ask('keyWrite', { stream: bucket, key: 'key', write: purgeOfKey, seenAt: key!.at }),
      await ask('objectDelete', { stream: store, entry: entryOf('file'), revision, modified }),
    ]).toMatchObject([{ error: { reason: 'streamReplaced' } }, { error: { reason: 'objectChanged' } }]);
    expect([(await keys.get('key'))?.string(), await objects.getBlob('file')]).toEqual(['unseen', bytes('unseen')]);
  });

  it('a button that is pressed twice sends once', async () => {
    await world.create('TWICE');
    const { value } = await world.open('TWICE');
    const stream = appStream('TWICE');
    const publish = () => value('publish', { stream, publication: publicationTo('TWICE.a') });
    expect(await Promise.all([publish(), publish()])).toMatchObject([{ sequence: 1 }, { sequence: 1 }]);
    expect(await publish()).toMatchObject({ sequence: 2 });

    const args = { stream, subject: 'TWICE.a', body: '', headers: [], id: null, from: 1, count: 5, every: 100 };
    const start = () => value('startJob', { kind: 'publishMany', args });
    const job = await start();
    expect(await start()).toBe(job);
    await follow(value, job, ended);
    expect(await world.messagesIn('TWICE')).toBe(7);
  });
});
