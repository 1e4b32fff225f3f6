import '#testing/engine/websocket.ts';
import { gzipSync } from 'node:zlib';
import { headers } from 'nats.ws';
import { beforeAll, expect, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import type { LinesStepArgs, SearchStep } from '#domain/messages/reading/message-search.ts';
import type { Count } from '#domain/base/count.ts';
import {
  ask,
  everything,
  keyOf,
  numberedStreams as streams,
  presentUpTo,
  readingCluster,
} from '#testing/engine/reading.ts';
import { createCommands } from '#commands/create-commands.ts';

const textual = (text: string, matchCase = true) => ({ kind: 'text', text, matchCase }) as const;
const present = presentUpTo(130);

describeLines('2.10')('searching a stream on nats-server %s', (line) => {
  const { askAccount, api, publish, fillNumbered, waitUntilInSync, pageOf, app } = readingCluster(line, () =>
    Promise.resolve(createCommands),
  );
  beforeAll(() => Promise.all(streams.map((name) => fillNumbered(name, 130))));

  async function linesOf(page: Parameters<typeof ask>[0], args: LinesStepArgs) {
    const pieces: Uint8Array[] = [];
    for (let { from } = args; from <= args.to;) {
      const step = await ask(page, 'messageLines', { ...args, from });
      pieces.push(...step.lines);
      from = step.next;
    }
    return Buffer.concat(pieces).toString().trimEnd().split('\n');
  }

  for (const over of ['prefix', 'connection'] as const)
    it(`a range is searched and saved over the ${over}`, async () => {
      const page = await pageOf(over);
      for (const name of streams) {
        const range = { stream: keyOf(name), from: 1, to: 120, filter: '' };
        const search = async (text: string, filter = '') => {
          const steps: SearchStep[] = [];
          for (let from: Count = 1; from <= range.to; from = steps.at(-1)?.next ?? from)
            steps.push(await ask(page, 'messageSearch', { ...range, from, filter, sought: textual(text), wanted: 2 }));
          const matches = steps.flatMap((step) => step.matches.map(({ seq }) => seq));
          return { matches, read: steps.reduce((sum, step) => sum + step.messages, 0) };
        };
        expect(await search('10')).toEqual({
          matches: [10, ...present.filter((seq) => seq > 100 && seq <= 110)],
          read: 116,
        });
        expect(await search('10', `${name}.ten.*`)).toEqual({ matches: [10, 110], read: 11 });
        // The publisher's header is found, and none that a direct get adds.
        expect((await search('Nats-Sequence: 9')).matches).toEqual([20]);
        expect((await search(': 8')).matches).toEqual([20]);
        expect((await search('Nats-Subject')).matches).toEqual([]);
        const saved = await ask(page, 'messageLines', { ...range, only: [5, 20] });
        expect(JSON.parse(Buffer.concat(saved.lines).toString())).toMatchObject({
          ...{ seq: '20', subject: `${name}.ten.20`, body: '20' },
          headers: expect.arrayContaining([
            ['Nats-Sequence', '9'],
            ['nats-sequence', '8'],
          ]) as unknown,
        });
        // A replica gives the same lines as the leader, which is asked for single sequences.
        const [all, singly] = await Promise.all([null, present].map((only) => linesOf(page, { ...range, only })));
        expect([all?.length, all]).toEqual([116, singly]);
      }
    });

  /** Creates a stream of 3,000 messages whose bodies start with their sequences. Some are large, odd or deleted. */
  async function fillLong(name: string, config: object) {
    await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: 3, ...config });
    const odd = headers();
    for (const [key, value] of Object.entries({ B: 'é "1"', a: '', Status: '404' })) odd.append(key, value);
    await publish(`${name}.odd`, '', { headers: odd });
    for (let seq = 2; seq < 3000; seq += 1)
      app().publish(`${name}.${seq % 10}`, `${seq} `.padEnd(seq % 250 === 0 ? 900_000 : 9, 'x'));
    await publish(`${name}.odd`, new Uint8Array([0xff, 0]));
    for (const seq of [2, 1500]) await api(`STREAM.MSG.DELETE.${name}`, { seq });
    await waitUntilInSync(name, 3, 2998);
    return { stream: keyOf(name), from: 1, to: 3000, filter: '' };
  }

  /** Resolves with the result, and with the number of consumers that were asked for meanwhile. */
  async function withConsumers<Value>(name: string, read: () => Promise<Value>) {
    const created = app().subscribe(`$JS.EVENT.ADVISORY.CONSUMER.CREATED.${name}.*`);
    await app().flush();
    const value = await read();
    await created.drain();
    return { value, created: created.getReceived() };
  }

  for (const over of ['prefix', 'connection'] as const)
    it(`a consumer gives the same lines as the leader over the ${over}, and is gone afterwards`, async () => {
      const name = `LONG_${over}`;
      const range = await fillLong(name, {});
      const page = await pageOf(over);
      const read = (filter: string) => linesOf(page, { ...range, filter, only: null });
      const fast = await withConsumers(name, async () => [await read(''), await read(`${name}.7`)]);
      expect(fast.value.map(({ length }) => length)).toEqual([2998, 300]);
      expect(fast.created).toBeGreaterThan(0);
      await expect.poll(() => askAccount(`$JS.API.CONSUMER.NAMES.${name}`)).toMatchObject({ total: 0 });

      // The last places for consumers are left to applications.
      await api(`STREAM.CREATE.FULL_${over}`, { name: `FULL_${over}`, mirror: { name }, max_consumers: 3 });
      await waitUntilInSync(`FULL_${over}`, 1, 2998);
      const mirror = { ...range, stream: keyOf(`FULL_${over}`), only: null };
      const slow = await withConsumers(`FULL_${over}`, () => linesOf(page, mirror));
      expect(slow).toEqual({ value: fast.value[0], created: 0 });
    });

  it('a long work queue is read without a consumer, and keeps its messages', async () => {
    const range = await fillLong('WORK', { retention: 'workqueue', allow_direct: true });
    const page = await pageOf('connection');
    const read = await withConsumers('WORK', () => linesOf(page, { ...range, only: null }));
    expect([read.value.length, read.created]).toEqual([2998, 0]);
    expect(await askAccount('$JS.API.STREAM.INFO.WORK')).toMatchObject({ state: { messages: 2998 } });
  });

  it('a search misses and repeats nothing if its consumer is deleted between two steps', async () => {
    const range = await fillLong('LOSES', {});
    const page = await pageOf('connection');
    const found: Count[] = [];
    for (let from: Count = 1; from <= range.to;) {
      const step: SearchStep = await ask(page, 'messageSearch', { ...range, from, sought: textual('x'), wanted: 400 });
      found.push(...step.matches.map(({ seq }) => seq));
      from = step.next;
      const { consumers } = (await askAccount('$JS.API.CONSUMER.NAMES.LOSES')) as { consumers: string[] | null };
      for (const consumer of consumers ?? []) await api(`CONSUMER.DELETE.LOSES.${consumer}`);
    }
    expect(found).toEqual(Array.from({ length: 2997 }, (_, at) => at + 3).filter((seq) => seq !== 1500));
  });

  it('a search leaves a work queue as it is, and reports what it could not search', async () => {
    await api('STREAM.CREATE.QUEUE', { name: 'QUEUE', subjects: ['queue'], retention: 'workqueue' });
    const cut = gzipSync('needle '.repeat(50)).subarray(0, 15);
    for (const body of ['purged', gzipSync('a Needle'), cut, new Uint8Array([0xff, 0]), 'hay'])
      await publish('queue', body);
    await api('STREAM.PURGE.QUEUE', { seq: 2 });
    const page = await pageOf('prefix');
    const args = {
      stream: keyOf('QUEUE'),
      from: 1,
      to: 5,
      filter: '',
      sought: textual('needle', false),
      wanted: 9,
    };
    const steps: SearchStep[] = [];
    for (let from: Count = 1; from <= 5; from = steps.at(-1)?.next ?? from)
      steps.push(await ask(page, 'messageSearch', { ...args, from }));
    const sum = (field: 'expired' | 'misfits' | 'unopened') => steps.reduce((total, step) => total + step[field], 0);
    expect(steps.flatMap(({ matches }) => matches)).toMatchObject([{ seq: 2, match: { found: 'Needle' } }]);
    expect([sum('expired'), sum('misfits'), sum('unopened')]).toEqual([1, 1, 1]);
    expect(await ask(page, 'messageSearch', { ...args, to: 6 })).toMatchObject({ isReplaced: true, next: 1 });
    expect(await askAccount('$JS.API.STREAM.INFO.QUEUE')).toMatchObject({ state: { messages: 4, consumer_count: 0 } });
  });

  it('a field is found across several batches, also in a compressed body', async () => {
    await api('STREAM.CREATE.FIELDS', { name: 'FIELDS', subjects: ['fields'], allow_direct: true });
    await publish('fields', gzipSync('{"id":7}'));
    for (let id = 2; id <= 5100; id += 1) app().publish('fields', JSON.stringify({ id: id % 5000, other: 7 }));
    await publish('fields', 'id: 7');
    const page = await pageOf('connection');
    const sought = { kind: 'json', path: 'id', value: '7' } as const;
    const args = { stream: keyOf('FIELDS'), to: 5101, filter: '', sought, wanted: 9 };
    const steps: SearchStep[] = [];
    for (let from: Count = 1; from <= args.to; from = steps.at(-1)?.next ?? from)
      steps.push(await ask(page, 'messageSearch', { ...args, from }));
    expect(steps.flatMap(({ matches }) => matches.map(({ seq }) => seq))).toEqual([1, 7, 5007]);
    expect(steps.reduce((sum, { misfits }) => sum + misfits, 0)).toBe(1);
  });

  it.runIf(isAtLeast(line, 2, 11))('a mirror that responds in place of its upstream hides no message', async () => {
    const mirror = { name: 'DIRECT', filter_subject: 'DIRECT.ten.*' };
    await api('STREAM.CREATE.TENS', { name: 'TENS', mirror, mirror_direct: true, num_replicas: 3 });
    await waitUntilInSync('TENS', 3, 12);
    const mirrorResponds = async () => {
      const { headers } = await app().request('$JS.API.DIRECT.GET.DIRECT', JSON.stringify({ seq: 10 }));
      return headers?.get('Nats-Stream') === 'TENS';
    };
    await waitFor(mirrorResponds, { what: 'a response from the mirror' });
    const page = await pageOf('prefix');
    const listed = async (filter: string) =>
      (await ask(page, 'messagePage', { ...everything('DIRECT'), filter, limit: 3 })).messages.map(({ seq }) => seq);
    const search = {
      stream: keyOf('DIRECT'),
      from: 1,
      to: 10,
      filter: '',
      sought: textual('1'),
      wanted: 1,
    };
    // The servers choose between the stream and its mirror at random.
    for (let round = 0; round < 10; round += 1) {
      expect([await listed(''), await listed('DIRECT.other.3')]).toEqual([[1, 2, 3], [3]]);
      expect((await ask(page, 'messageSearch', search)).matches).toMatchObject([{ seq: 1 }]);
    }
  });
});
