import { headers, type JsMsg } from 'nats.ws';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import { allFailures } from '#domain/failures/listing.ts';
import type { ReplayTarget } from '#domain/failures/resend.ts';
import { draftFrom, republicationOf } from '#domain/publishing/republish.ts';
import type { RunState } from '#domain/runs/run.ts';
import { ask } from '#testing/engine/reading.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { appStream, publicationTo, writingWorld } from '#testing/engine/writing-world.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { failuresOf, isOfferKnown, resendSteps, type CallOperation } from '#testing/resend/resend-steps.ts';
import { createCommands } from '#commands/create-commands.ts';

const workerConfig = (name: string) => ({ durable_name: name, ack_policy: 'explicit', max_deliver: 1 });

describeLines('2.11')('sending failed messages again on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);
  let page: TestPage;
  const callOf =
    (pageOf: () => TestPage): CallOperation =>
    async (op, args) => {
      const answer = await pageOf().call(op, args);
      if (!answer.ok) throw new Error(JSON.stringify(answer.error));
      return answer.value;
    };
  const call = callOf(() => page);
  const { list, listed, plan } = resendSteps(call);
  const plain = ['ONE', 'TWO', 'DIRECT', 'AGAIN', 'PAUSE', 'DEAD', 'TARGET', 'BOTH', 'KEPT', 'FED'];
  const streams: Readonly<Record<string, object>> = {
    ...Object.fromEntries(plain.map((name) => [name, {}])),
    QUEUE: { retention: 'workqueue' },
    EDIT: { retention: 'workqueue' },
    FULL: { max_msgs: 4 },
    OLDEST: { max_msgs: 3 },
    FEEDS: { republish: { src: 'FEEDS.>', dest: 'FED.>' } },
  };

  /** A page that knows all streams, and hears of their failures from now on. */
  async function openPage(): Promise<TestPage> {
    const { page: opened } = await world.open('TARGET');
    const names = Object.keys(streams);
    await opened.watch('streams').until((rows) => names.every((one) => rows.some(({ name }) => name === one)), 'all');
    const isHeard = opened.watch('advisoryCoverage');
    await isHeard.until((rows) => rows.some(({ account, state }) => account === 'APP' && state === 'received'), 'APP');
    return opened;
  }

  beforeAll(async () => {
    for (const [name, config] of Object.entries(streams)) await world.create(name, config);
    page = await openPage();
  });

  /** A worker that rejects the bodies which begin with `bad`, until it is mended. */
  async function startWorker(stream: string, name: string, isMended = false) {
    await world.api(`CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config: workerConfig(name) });
    const consumer = await waitFor(() => world.outside().jetstream().consumers.get(stream, name), { what: name });
    const worker = { key: consumerKey(appStream(stream), consumerName(name)), isMended, done: [] as JsMsg[] };
    const callback = (message: JsMsg) => {
      if (!worker.isMended && message.string().startsWith('bad')) message.nak();
      else {
        worker.done.push(message);
        message.ack();
      }
    };
    const messages = await consumer.consume({ callback, expires: 1000 });
    // Closing its connection does not end it, and it would log errors during the files that follow in this process.
    onTestFinished(() => messages.stop());
    return worker;
  }
  const bodiesOf = ({ done }: { readonly done: readonly JsMsg[] }) => done.map((one) => one.string()).sort();

  async function publish(stream: string, bodies: readonly string[], lines: Readonly<Record<string, string>> = {}) {
    for (const body of bodies) {
      const options = { ...retryingPublishOptions, msgID: body, headers: headers() };
      for (const [name, value] of Object.entries(lines)) options.headers.set(name, value);
      await world.outside().jetstream().publish(`${stream}.x`, body, options);
    }
  }

  /** Returns the worker, mended, once the bad ones of these messages are listed. */
  async function fail(stream: string, bodies = ['bad 1', 'good', 'bad 2']) {
    const worker = await startWorker(stream, 'A');
    await publish(stream, bodies, { 'X-Trace': 'kept' });
    await listed({ consumer: worker.key }, { waiting: bodies.filter((body) => body.startsWith('bad')).length });
    worker.isMended = true;
    return worker;
  }

  const reaches = (run: string, state: RunState) =>
    page.watch('runs').until((rows) => rows.some((row) => row.id === run && row.state === state), state);

  it('publishes anew for the only consumer, with the headers and without the id of the original', async () => {
    const worker = await fail('ONE');
    const planned = await plan(failuresOf({ consumer: worker.key }));
    expect(planned).toMatchObject({ messages: 2, direct: [], removable: 0, skipped: {} });
    expect(planned.publishing[0]?.receivers).toEqual([{ consumer: worker.key, messages: 2, duplicates: 0 }]);

    await reaches(await planned.start(), 'done');
    await listed({ consumer: worker.key }, { processed: 2, waiting: 0 });
    expect(bodiesOf(worker)).toEqual(['bad 1', 'bad 2', 'good']);
    const copy = worker.done[1]?.headers;
    const values = ['X-Trace', 'Conclave-Original-Id', 'Conclave-Sequence'].map((name) => copy?.get(name));
    expect(values).toEqual(['kept', 'bad 1', '1']);
    expect((await plan(failuresOf({ consumer: worker.key }))).messages).toBe(0);
  });

  it('removes the originals from a work queue', async () => {
    const worker = await fail('QUEUE');
    const planned = await plan(failuresOf({ consumer: worker.key }), { removesOriginals: true });
    expect(planned).toMatchObject({ messages: 2, removable: 2 });

    await reaches(await planned.start(), 'done');
    await listed({ consumer: worker.key }, { processed: 2 });
    expect(bodiesOf(worker)).toEqual(['bad 1', 'bad 2', 'good']);
    await expect.poll(() => world.messagesIn('QUEUE')).toBe(0);
  });

  it('names a consumer that would get duplicates, and does not start on a plan that did not', async () => {
    const worker = await fail('TWO');
    const early = await plan(failuresOf({ consumer: worker.key }));
    const other = await startWorker('TWO', 'B', true);
    const planned = await plan(failuresOf({ consumer: worker.key }), {}, ({ direct }) => direct.length > 0);
    expect(planned.publishing[0]?.receivers).toContainEqual({ consumer: other.key, messages: 2, duplicates: 2 });
    const refusal = async () => (await early.tryStart()) as object;
    await expect.poll(refusal).toEqual({ ok: false, error: { kind: 'planChanged' } });

    await planned.start();
    await expect.poll(() => bodiesOf(other)).toEqual(['bad 1', 'bad 1', 'bad 2', 'bad 2', 'good']);
  });

  it('delivers directly to the failed consumer alone, and leaves nothing behind', async () => {
    const other = await startWorker('DIRECT', 'B', true);
    const worker = await fail('DIRECT');
    const planned = await plan(failuresOf({ consumer: worker.key }), { isDirect: true }, isOfferKnown);
    expect(planned).toMatchObject({ publishing: [], direct: [{ messages: 2, offer: { kind: 'offered' } }] });

    await reaches(await planned.start(), 'done');
    await listed({ consumer: worker.key }, { processed: 2 });
    expect(worker.done.map(({ seq }) => seq).sort((a, b) => a - b)).toEqual([1, 2, 3]);
    expect(bodiesOf(other)).toEqual(['bad 1', 'bad 2', 'good']);
    const state = async () => (await world.manager().streams.info('DIRECT')).state;
    await expect.poll(state).toMatchObject({ messages: 3, consumer_count: 2 });
  });

  it('lists a message whose copy fails as the same message', async () => {
    const worker = await fail('AGAIN', ['bad']);
    worker.isMended = false;
    await reaches(await (await plan(failuresOf({ consumer: worker.key }))).start(), 'done');
    const { rows } = await listed({ consumer: worker.key }, { failedAgain: 1 });
    expect(rows).toMatchObject([{ sequence: 2, earlier: [1] }]);

    worker.isMended = true;
    await (await plan(failuresOf({ consumer: worker.key }))).start();
    await listed({ consumer: worker.key }, { processed: 1, failedAgain: 0 });
    expect(worker.done.map((one) => one.headers?.get('Conclave-Sequence'))).toEqual(['1']);
  });

  it('sends each message once if the run is paused and resumed', async () => {
    const bodies = Array.from({ length: 30 }, (_, index) => `bad ${index}`).sort();
    const worker = await fail('PAUSE', bodies);
    const id = await (await plan(failuresOf({ consumer: worker.key }), { rate: 1 })).start();
    await expect.poll(() => worker.done.length).toBeGreaterThan(0);
    expect(await call('controlRun', { id, kind: 'resend', control: 'pause' })).toBe(true);
    await reaches(id, 'paused');
    expect((await list({ run: id })).queued).toBeGreaterThan(0);

    expect(await (await plan({ kind: 'rest', run: id })).start()).toBe(id);
    expect((await reaches(id, 'done')).find((row) => row.id === id)?.progress).toEqual({ done: 30, of: 30 });
    await listed({ run: id }, { processed: 30 });
    expect(bodiesOf(worker)).toEqual(bodies);
  });

  const rangeOf = (name: string, to: number) =>
    ({
      kind: 'replay',
      stream: appStream(name),
      from: 1,
      to,
      filter: '',
      only: null,
      target: { kind: 'original' },
    }) as const;

  it('reaches a stream that is fed by republishing', async () => {
    const worker = await fail('FEEDS', ['bad']);
    await reaches(await (await plan(failuresOf({ consumer: worker.key }))).start(), 'done');
    await reaches(await (await plan(rangeOf('FEEDS', 1))).start(), 'done');
    await expect.poll(() => world.messagesIn('FED')).toBe(3);
  });

  it('stops before it displaces an unread message, and goes on once that is read', async () => {
    await publish('FULL', ['one', 'two', 'three']);
    await world.api('CONSUMER.DURABLE.CREATE.FULL.A', { stream_name: 'FULL', config: workerConfig('A') });
    const run = await (await plan(rangeOf('FULL', 3))).start();
    await expect.poll(async () => (await list({ run })).trouble).toEqual({ kind: 'notSent', reason: 'wouldDisplace' });

    const worker = await startWorker('FULL', 'A');
    await expect.poll(() => bodiesOf(worker)).toEqual(['one', 'one', 'three', 'two']);
    await expect.poll(async () => (await world.manager().consumers.info('FULL', 'A')).num_ack_pending).toBe(0);
    await reaches(await (await plan({ kind: 'rest', run })).start(), 'done');
    await expect.poll(() => bodiesOf(worker)).toEqual(['one', 'one', 'three', 'three', 'two', 'two']);
  });

  it('does not displace a failed message that is still waiting', async () => {
    const worker = await fail('OLDEST');
    const only = (await list({ consumer: worker.key })).rows.filter(({ sequence }) => sequence === 3);
    const run = await (await plan({ kind: 'failures', filter: allFailures, only })).start();
    await expect.poll(async () => (await list({ run })).trouble).toEqual({ kind: 'notSent', reason: 'wouldDisplace' });
    expect((await world.manager().streams.getMessage('OLDEST', { seq: 1 })).string()).toBe('bad 1');
  });

  it('does not send a message again that was corrected and published', async () => {
    const worker = await fail('EDIT');
    const publication = { ...publicationTo('EDIT.x'), body: new TextEncoder().encode('mended') };
    await ask(page, 'publish', { stream: appStream('EDIT'), publication, again: 1 });
    await listed({ consumer: worker.key }, { waiting: 1 });

    await reaches(await (await plan(failuresOf({ consumer: worker.key }))).start(), 'done');
    await listed({ consumer: worker.key }, { processed: 2 });
    expect(bodiesOf(worker)).toEqual(['bad 2', 'good', 'mended']);
  });

  it('leaves out what another Conclave has sent or corrected, also after its own plan', async () => {
    const otherPage = await openPage();
    onTestFinished(() => otherPage.close());
    const other = resendSteps(callOf(() => otherPage));
    const worker = await fail('BOTH', ['bad 1', 'bad 2', 'bad 3']);
    const all = failuresOf({ consumer: worker.key });
    await other.listed({ consumer: worker.key }, { waiting: 3 });
    const early = await other.plan(all);

    const only = (await list({ consumer: worker.key })).rows.filter(({ sequence }) => sequence === 1);
    await reaches(await (await plan({ kind: 'failures', filter: allFailures, only })).start(), 'done');
    const original = await ask(page, 'message', { stream: appStream('BOTH'), at: { kind: 'sequence', seq: 2 } });
    const publication = republicationOf(original!, { ...draftFrom(original!, ''), body: 'mended' });
    await ask(page, 'publish', { stream: appStream('BOTH'), publication, again: 2 });
    await expect.poll(early.tryStart).toEqual({ ok: false, error: { kind: 'planChanged' } });

    await (await other.plan(all)).start();
    await other.listed({ consumer: worker.key }, { processed: 3 });
    expect(bodiesOf(worker)).toEqual(['bad 1', 'bad 3', 'mended']);
  });

  it('replays kept messages only if they are chosen, and then does not send them again', async () => {
    const worker = await fail('KEPT');
    const limits = { maxAge: 3600e9, maxBytes: 1024 * 1024 };
    await expect.poll(() => call('keepFailures', { stream: appStream('KEPT'), limits })).toEqual({ kind: 'done' });
    await expect.poll(() => world.messagesIn('FAILED_KEPT')).toBe(2);
    const source = rangeOf('FAILED_KEPT', 2);
    const choices = { isDirect: false, removesOriginals: false, rate: null };
    await expect
      .poll(() => call('planResend', { draft: 'kept', source, choices }))
      .toEqual({ kind: 'failed', trouble: { kind: 'keptRange' } });

    await reaches(await (await plan({ ...source, only: [1] })).start(), 'done');
    expect(await plan(failuresOf({ consumer: worker.key }))).toMatchObject({
      messages: 1,
      skipped: { sentAlready: 1 },
    });
  });

  it('replays a range to its own subjects, to another, or to the one in a header', async () => {
    await publish('DEAD', ['one', 'two'], { 'X-Subject': 'TARGET.named' });
    await publish('DEAD', ['nameless']);
    await publish('DEAD', ['astray'], { 'X-Subject': 'nowhere' });
    const worker = await startWorker('TARGET', 'A');
    const replay = async (target: ReplayTarget, only: readonly number[] | null = null) => {
      const source = { kind: 'replay', stream: appStream('DEAD'), from: 1, to: 4, filter: '', only, target } as const;
      const planned = await plan(source);
      await reaches(await planned.start(), 'done');
      return planned;
    };

    const byHeader = await replay({ kind: 'header', name: 'x-subject' });
    expect(byHeader).toMatchObject({ messages: 2, skipped: { noSubject: 1, notListened: 1 } });
    await replay({ kind: 'subject', subject: 'TARGET.other' }, [3]);
    await expect
      .poll(() => worker.done.map((one) => `${one.subject} ${one.string()}`))
      .toEqual(['TARGET.named one', 'TARGET.named two', 'TARGET.other nameless']);
    await replay({ kind: 'original' });
    expect(await world.messagesIn('DEAD')).toBe(8);
  });
});
