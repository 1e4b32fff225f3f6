import { describe, expect, it, onTestFinished } from 'vitest';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { isRecord } from '#lib/is-record.ts';
import { ok } from '#lib/result.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport } from '#testing/fakes/fake-transport.ts';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { cutRoute } from '#testing/scripted-server/links.ts';
import { englishTranslator } from '#text/english.ts';
import { verdictJson } from '#service/api/verdict.ts';
import { reportOfLook } from '#service/check/single-look.ts';
import { reportOfView } from '#service/report/report-of-view.ts';
import { judgeCluster, watchCluster } from './judge-cluster.ts';
import type { Judgement } from './judge-read.ts';

const t = englishTranslator();

function world() {
  const clock = fakeClock(1_800_000_000_000);
  const cluster = generateCluster({
    servers: 3,
    streams: 0,
    accounts: ['APP'],
    imports: ['APP'],
    now: () => clock.now(),
  });
  const stream = addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['worker'] });
  stream.consumedSeq = 90;
  const edits = new Map<string, (part: Record<string, unknown>) => object>();
  const edited = (json: unknown): unknown =>
    JSON.parse(JSON.stringify(json), (name, part: Record<string, unknown>) =>
      edits.has(name) ? { ...part, ...edits.get(name)!(part) } : part,
    );
  const transport = fakeTransport(cluster, clock, (_, json) => edited(json));
  const session = heldSession(cluster, clock, [], { connectTransport: () => Promise.resolve(ok(transport)) });
  onTestFinished(() => session.holder.stop());
  const thresholds: Partial<Record<keyof Thresholds, number>> = {};
  /** Changes a part of each reply that has it. */
  const edit = edits.set.bind(edits);
  return { ...session, clock, cluster, stream, thresholds, edit };
}

type Cause = (setUp: ReturnType<typeof world>) => unknown;

async function judge(cause: Cause, how = judgeCluster) {
  const setUp = world();
  const { holder, advance, faults, thresholds } = setUp;
  cause(setUp);
  holder.signIn({
    urls: [],
    credentials: { kind: 'anonymous' },
    inboxPrefix: null,
    accountPrefix: '{account}.$JS.API',
    thresholds,
  });
  while (!holder.session?.modules) await advance(10);
  const outcomeOf = ({ view, suspected, verdicts = [] }: Judgement) => ({
    checked: reportOfLook({ view, suspected, verdicts }, holder).status,
    hasWatched: holder.view?.hasJudged,
    status: verdictJson(t, { view, status: holder.status }).status,
    codes: [...(view?.rows('incidents')?.values() ?? [])]
      .flatMap(({ findings }) => findings.map(({ code }) => code))
      .sort(),
    suspected: suspected.map(({ code }) => code),
    report: reportOfView(t, view, false)?.items.map(({ id, state }) => `${id} ${state}`),
  });
  const task = { env: {}, terminal: recordingTerminal().terminal, signal: new AbortController().signal };
  const outcome = how(holder, task).then(outcomeOf);
  await advance(40_000);
  expect(faults).toEqual([]);
  return outcome;
}

const monitored = (name: string, value: string) => ({ metadata: { [`io.nats.monitor.${name}`]: value } });

const withMirror =
  (link: object): Cause =>
  ({ cluster }) => {
    const copy = addStream(cluster, 'APP', 'COPY', ['n1'], { config: { subjects: [], sources: [{ name: 'ORDERS' }] } });
    copy.sources = [{ name: 'ORDERS', lag: 0, active: 1e8, ...link }];
  };

describe('reads give the answer that watching gives', () => {
  it.each<[string, string, Cause]>([
    ['a healthy cluster', 'good', () => undefined],
    ['a stream that copies another', 'good', withMirror({})],
    ['a stream with advice', 'good', ({ cluster }) => addStream(cluster, 'APP', 'LONE', ['n1'])],
    [
      'a certificate that expires',
      'warning',
      ({ edit, clock }) => edit('data', () => ({ tls_cert_not_after: new Date(clock.now() + 7 * 86_400_000) })),
    ],
    [
      'a consumer that reported later than its stream',
      'good',
      ({ stream, clock }) => {
        stream.consumedSeq = 105;
        clock.after(2500, () => (stream.lastSeq = 110));
      },
    ],
  ])('%s', async (_, status, cause) => {
    const watched = await judge(cause, watchCluster);
    expect(await judge(cause)).toEqual({ ...watched, status, hasWatched: false });
  });
});

describe('what one read only hints at is watched', () => {
  it.each<[string, Cause]>([
    ['serverAbsent', ({ cluster }) => (nodeOf(cluster, 'n3').up = false)],
    ['routeMissing', ({ cluster }) => cutRoute(cluster, 'n2', 'n3')],
    ['streamThreshold', ({ stream }) => (stream.config = monitored('msgs-critical', '500'))],
    ['consumerThreshold', ({ thresholds }) => (thresholds['unprocessed-critical'] = 5)],
    ['consumerAhead', ({ stream }) => (stream.consumedSeq = 105)],
  ])('%s', async (code, cause) => {
    const { hasWatched, status, codes } = await judge(cause);
    expect(hasWatched).toBe(true);
    expect(status).not.toBe('good');
    expect(codes).toContain(code);
  });

  it.each<[string, Cause]>([
    ['a server that has just started', ({ cluster, clock }) => (nodeOf(cluster, 'n2').started = clock.now() - 5000)],
    ['a server that calls itself unwell', ({ cluster }) => (nodeOf(cluster, 'n2').unwell = [{ error: 'not current' }])],
    [
      'a clock that is ahead',
      ({ edit, clock }) =>
        edit('server', ({ name }) => (name === 'n2' ? { time: new Date(clock.now() + 9000).toISOString() } : {})),
    ],
    ['a server that has had a slow consumer', ({ edit }) => edit('statsz', () => ({ slow_consumers: 1 }))],
    ['a queue that is full', ({ stream }) => (stream.config = { max_msgs: 100, discard: 'new' })],
    ['a queue that is nearly full', ({ stream }) => (stream.config = { max_msgs: 102, discard: 'new' })],
    ['a shortened wait', ({ stream }) => (stream.config = monitored('no-pulls-after', '5s'))],
    ['a link with a lag', withMirror({ lag: 5 })],
    [
      'a consumer at the end of a stream that makes room',
      ({ stream }) => Object.assign(stream, { config: { max_msgs: 100 }, consumedSeq: 5 }),
    ],
  ])('%s', async (_, cause) => {
    expect(await judge(cause)).toMatchObject({ hasWatched: true });
  });

  it('a replica that lacks messages is not called healthy', async () => {
    const outcome = await judge(({ edit }) =>
      edit('', (reply) => {
        const lacking = (name: string, part: { last_seq?: number }) =>
          name === 'state' && part.last_seq ? { ...part, messages: 50, num_deleted: 50 } : part;
        return (reply['server'] as { name?: string } | undefined)?.name === 'n3'
          ? (JSON.parse(JSON.stringify(reply), lacking) as object)
          : {};
      }),
    );
    expect(outcome).toMatchObject({ hasWatched: true, checked: 'warning' });
  });

  /** Changes every part of a reply that has the field. */
  const withEach = (field: string, change: object) => (reply: object) =>
    JSON.parse(JSON.stringify(reply), (_, part: unknown) =>
      isRecord(part) && field in part ? { ...part, ...change } : part,
    ) as object;
  const failing =
    (ackedBefore: number): Cause =>
    ({ edit, clock }) => {
      const ack_floor = { consumer_seq: 90, stream_seq: 90, last_active: new Date(clock.now() - ackedBefore) };
      edit('', withEach('num_redelivered', { num_ack_pending: 5, num_redelivered: 5, ack_floor }));
    };
  const unread =
    (retention: string): Cause =>
    ({ cluster, edit, clock }) => {
      addStream(cluster, 'APP', 'JOBS', ['n1', 'n2', 'n3'], { config: { retention } });
      edit('', withEach('last_ts', { last_ts: new Date(clock.now()) }));
    };

  it.each<[string, string, Cause]>([
    ['a consumer that has only failed for ten minutes', 'unknown', failing(600_000)],
    ['a consumer that fails and acknowledges', 'good', failing(0)],
    ['a work queue without a consumer', 'unknown', unread('workqueue')],
    ['an interest stream without a consumer', 'unknown', unread('interest')],
  ])('%s is %s', async (_, checked, cause) => {
    expect(await judge(cause)).toMatchObject({ checked });
  });

  it('an election that ends raises no alarm', async () => {
    const outcome = await judge(({ stream, clock }) => {
      stream.leader = null;
      clock.after(4000, () => (stream.leader = 'n2'));
    });
    expect(outcome).toMatchObject({ hasWatched: true, status: 'good' });
  });
});
