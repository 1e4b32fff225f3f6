import '#testing/engine/websocket.ts';
import { beforeAll, expect, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import type { AccountQueryName } from '#contract/contract.ts';
import type { MessagePage, PageRequest } from '#domain/messages/reading/messages.ts';
import { serverMs } from '#domain/base/time.ts';
import {
  ask,
  everything,
  keyOf,
  numberedStreams as streams,
  presentUpTo,
  readingCluster,
} from '#testing/engine/reading.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from '#commands/create-commands.ts';

const present = presentUpTo(300);

describeLines('2.10')('reading a stream on nats-server %s', (line) => {
  const { askAccount, api, connected, fillNumbered, pageOf } = readingCluster(line, () =>
    Promise.resolve(createCommands),
  );
  const isBatching = isAtLeast(line, 2, 11);
  beforeAll(() => Promise.all(streams.map((name) => fillNumbered(name, 300))));

  /** Reads all pages. */
  async function readAll(page: TestPage, request: PageRequest): Promise<readonly MessagePage[]> {
    const pages: MessagePage[] = [];
    let from = request.from;
    do {
      const next: MessagePage = await ask(page, 'messagePage', { ...request, from });
      pages.push(next);
      from = next.next;
    } while (pages.at(-1)?.ended !== 'end' && pages.length < 30);
    return pages;
  }

  const sequencesOf = (pages: readonly MessagePage[]) =>
    pages.flatMap(({ messages }) => messages.map(({ seq }) => seq));

  /** After one late response, a page stops using replicas for a minute, so retry with a new page. */
  async function readUpwards(over: 'prefix' | 'connection', name: (typeof streams)[number]) {
    const wanted = name === 'DIRECT' && isBatching ? 'copies' : 'leader';
    for (const deadline = performance.now() + 20_000; ;) {
      const page = await pageOf(over);
      const pages = await readAll(page, everything(name));
      expect(sequencesOf(pages)).toEqual(present);
      const from = pages[0]?.from;
      if (from === 'leader' && wanted === 'copies' && performance.now() < deadline) continue;
      expect(from).toBe(wanted);
      return { page, pages };
    }
  }

  for (const over of ['prefix', 'connection'] as const)
    for (const name of streams)
      it(`${name}: pages contain each message once in both orders, over the ${over}`, async () => {
        const { page, pages } = await readUpwards(over, name);
        expect(pages[0]?.messages[0]).toMatchObject({
          seq: 1,
          subject: `${name}.other.1`,
          size: 1,
          preview: { kind: 'text', text: '1' },
        });
        const downwards = await readAll(page, { ...everything(name), order: 'newest' });
        expect(sequencesOf(downwards)).toEqual(present.toReversed());
        const tens = { ...everything(name), filter: `${name}.ten.*`, limit: 7 };
        const rare = present.filter((seq) => seq % 10 === 0);
        expect(sequencesOf(await readAll(page, tens))).toEqual(rare);
        expect(sequencesOf(await readAll(page, { ...tens, order: 'newest' }))).toEqual(rare.toReversed());
        const one = { ...everything(name), filter: `${name}.other.3`, order: 'newest' as const };
        expect(sequencesOf(await readAll(page, one))).toEqual([3]);
        expect(sequencesOf(await readAll(page, { ...everything(name), from: 298 }))).toEqual([298, 299, 300]);
        expect(sequencesOf(await readAll(page, { ...everything(name), filter: 'nothing' }))).toEqual([]);
      });

  it('a single message is read in full: by sequence, and as the last or next on a subject', async () => {
    const page = await pageOf('prefix');
    const stream = keyOf('DIRECT');
    expect(await ask(page, 'message', { stream, at: { kind: 'sequence', seq: 20 } })).toMatchObject({
      seq: 20,
      subject: 'DIRECT.ten.20',
      headers: {
        kind: 'read',
        fields: [
          ['Nats-Sequence', '9'],
          ['nats-sequence', '8'],
        ],
      },
      opened: null,
    });
    expect(await ask(page, 'message', { stream, at: { kind: 'sequence', seq: 6 } })).toBeNull();
    expect(await ask(page, 'message', { stream, at: { kind: 'last', subject: 'DIRECT.ten.>' } })).toMatchObject({
      seq: 300,
    });
    const next = { kind: 'next', subject: 'DIRECT.ten.*', seq: 91 } as const;
    expect(await ask(page, 'message', { stream, at: next })).toMatchObject({ seq: 110 });
  });

  it('the first message since a given time is found at either end and in the middle', async () => {
    const page = await pageOf('prefix');
    const stream = keyOf('LEADER');
    const [first] = (await ask(page, 'messagePage', everything('LEADER'))).messages;
    const middle = await ask(page, 'message', { stream, at: { kind: 'sequence', seq: 150 } });
    const at = (time: number) => ask(page, 'sequenceAt', { stream, time: serverMs(time) });
    expect(await at(0)).toBe(1);
    expect(await at((first?.time ?? 0) - 1)).toBe(1);
    const found = Number(await at(middle?.time ?? 0));
    expect(found).toBeGreaterThan(1);
    expect(found).toBeLessThanOrEqual(150);
    const reported = await ask(page, 'message', { stream, at: { kind: 'sequence', seq: found } });
    expect(reported?.time).toBeGreaterThanOrEqual(middle?.time ?? Infinity);
    expect(await at(Date.now() + 3_600_000)).toBeNull();
  });

  it('deleted sequences are returned as ranges, and subjects are grouped by token', async () => {
    const page = await pageOf('prefix');
    const stream = keyOf('DIRECT');
    expect(await ask(page, 'deleted', { stream })).toMatchObject({
      firstSeq: 1,
      lastSeq: 300,
      count: 4,
      map: {
        kind: 'listed',
        rangeCount: 2,
        ranges: [
          { from: 5, to: 7 },
          { from: 100, to: 100 },
        ],
      },
    });
    const all = {
      stream,
      filter: '>',
      search: '',
      sort: 'messages',
      offset: 0,
      limit: 100,
      notBefore: 0,
      wanted: 1,
    } as const;
    expect(await ask(page, 'subjects', { ...all, under: 'DIRECT' })).toMatchObject({
      subjects: 296,
      messages: 296,
      total: 296,
      read: 296,
      rows: [
        { label: 'other', path: 'DIRECT.other', own: null, below: 267, messages: 267 },
        { label: 'ten', below: 29, messages: 29 },
      ],
    });
    expect(await ask(page, 'subjects', { ...all, under: '', search: 'TEN.30' })).toMatchObject({
      rows: [{ label: 'DIRECT.ten.30' }, { label: 'DIRECT.ten.300' }],
    });
  });

  it('missing streams and invalid requests return the matching error', async () => {
    const { page } = await connected((rows) => rows.length > 0);
    const tell = async (name: AccountQueryName, args: unknown) => {
      const reported = await page.call('accountQuery', { name, args });
      return reported.ok ? reported.value : reported;
    };
    const refused = { ok: false, error: { kind: 'refused', code: 10059 } };
    expect(await tell('messagePage', everything('GONE'))).toMatchObject(refused);
    expect(await tell('subjects', { ...everything('GONE'), filter: '>', under: '' })).toMatchObject(refused);
    const unsendable = { ok: false, error: { kind: 'unsendable' } };
    expect(await tell('messagePage', { ...everything('DIRECT'), filter: 'a..b' })).toEqual(unsendable);
    expect(await tell('message', { stream: keyOf('A.B'), at: { kind: 'sequence', seq: 1 } })).toEqual(unsendable);
    expect(await tell('sequenceAt', { stream: keyOf('DIRECT'), time: 1e300 })).toEqual(unsendable);
    await api('STREAM.CREATE.EMPTY', { name: 'EMPTY', subjects: ['EMPTY.>'] });
    // Until the meta leader knows the stream, its "not found" races with the response of the stream's leader.
    const isListed = async () => {
      const { streams: names } = (await askAccount('$JS.API.STREAM.NAMES')) as { streams?: string[] | null };
      return names?.includes('EMPTY');
    };
    await waitFor(isListed, { what: 'the empty stream in the list of the meta leader' });
    const isKnown = async () => (await tell('messagePage', everything('EMPTY'))).ok;
    await waitFor(isKnown, { what: 'the empty stream' });
    for (const order of ['newest', 'oldest'])
      expect(await tell('messagePage', { ...everything('EMPTY'), order })).toMatchObject({
        ok: true,
        value: { messages: [], ended: 'end', state: { messages: 0 } },
      });
  });
});
