import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import type { ConsumerFate } from '#domain/failures/fate.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { readFates } from '#engine/modules/failures/fates.ts';
import { ok } from '#lib/result.ts';
import { followFates } from '#state/messages/follow-fates.ts';
import { Random } from '#testing/asset-config/random.ts';
import { valueOf } from '#testing/nats-home.ts';
import { combinations, consumerConfig, describeCombination, streamConfig, takes } from './combinations.ts';
import { emptyDiary, type Diary, type Published, type WorkerDiary } from './diary.ts';
import { startPublisher } from './publisher.ts';
import { Shift } from './shift.ts';
import { startStage } from './stage.ts';
import { startWitness } from './witness.ts';
import { startWorker } from './worker.ts';

const seed = Number(process.env['CONCLAVE_WORKLOAD_SEED'] ?? randomInt(2 ** 31));
const count = 90;
/** In ms. The first is long enough for an age limit to remove messages. */
const [trafficMs, restMs] = [48_000, 8000];
/** Between a server's doing something, and a worker's or Conclave's seeing it (ms). */
const transit = 2000;
/** Of each stream's messages, these are kept open. The worker `poison` fails every fourth. */
const isOpened = ({ seq }: Published) => seq % 4 === 0 || seq % 5 === 1;

/** What Conclave said of a message at one consumer, by a report from between these two times. */
interface Claim {
  readonly diary: Diary;
  readonly worker: WorkerDiary;
  readonly message: Published;
  readonly fate: ConsumerFate;
  readonly from: number;
  readonly to: number;
}

function isTrue({ worker, message, fate, from, to }: Claim): boolean {
  const record = worker.received.get(message.seq);
  const deliveredAt = record?.deliveries[0] ?? Infinity;
  const isTaken = takes(worker.reader, message.subject);
  switch (fate.state) {
    case 'filteredOut':
      return !isTaken;
    case 'waiting':
      return isTaken && deliveredAt > from - transit;
    case 'delivered':
      return deliveredAt < to + transit;
    case 'acknowledged':
      return (record?.acked?.from ?? Infinity) <= to;
    case 'failed':
      return (record?.givenUp?.from ?? Infinity) <= to;
    case 'unknown':
      return true;
  }
}

/** Nothing leaves doubt about it, so *Unknown* would be no answer. */
function isPlainlyAcknowledged({ diary: { combination }, worker, message, from }: Claim): boolean {
  const isKept = combination.retention === 'limits' && ['none', 'roomy'].includes(combination.limit);
  const ackedAt = worker.received.get(message.seq)?.acked?.to ?? Infinity;
  return isKept && worker.reader.behaviour === 'prompt' && ackedAt < from - transit;
}

function describeClaim({ diary, message, fate, worker, from, to }: Claim): string {
  const known = JSON.stringify({ ...worker.received.get(message.seq), from, to });
  return `${describeCombination(diary.combination)}: ${message.seq} is ${fate.state} at ${fate.consumer}, ${known}`;
}

test(`no state of a message is false, CONCLAVE_WORKLOAD_SEED=${seed}`, { timeout: 300_000 }, async () => {
  const { cluster, clientOf, credentialsOf } = await startStage(['A'], {});
  onTestFinished(() => cluster.dispose());
  const app = await clientOf('A');
  onTestFinished(() => app.close());
  const diaries = combinations(new Random(seed), count, cluster.version).map(emptyDiary);
  for (const { combination } of diaries) {
    const { name, readers } = combination;
    await app.stream(name, streamConfig(combination));
    for (const one of readers)
      await app.api(`CONSUMER.CREATE.${name}.${one.name}`, { stream_name: name, config: consumerConfig(name, one) });
  }
  const { holder, follow, close } = await startWitness(cluster, { credentials: credentialsOf('A') });
  onTestFinished(close);
  await Promise.all(
    diaries.map(({ combination: { name, readers } }) =>
      follow(
        name,
        readers.map((one) => one.name),
      ),
    ),
  );
  const modules = holder.session!.modules!;
  const streams = new Map([...holder.view!.model.streams.values()].map((one) => [String(one.name), one]));
  const { account } = streams.get('W0')!;
  await vi.waitUntil(() => modules.get(ActivityModule).clients.failuresCompleteSince(account), 30_000);

  const [publishing, working] = [new Shift(), new Shift()];
  const claims: Claim[] = [];
  async function open(diary: Diary, message: Published) {
    const { name } = diary.combination;
    const { seq } = message;
    const stored = async () => {
      const reply = await app.connection.request(`$JS.API.STREAM.MSG.GET.${name}`, JSON.stringify({ seq }), {
        timeout: 20_000,
      });
      const found = reply.json<{ message?: { subject: string; time: string } }>().message;
      return ok(found ? { subject: found.subject, time: serverMs(Date.parse(found.time)) } : null);
    };
    const { value: first } = await stored();
    if (first === null) return;
    const read = followFates(
      { ...first, seq, stream: streams.get(name)!.key },
      { fates: (query) => readFates(modules.context, query).then(ok), message: stored },
    );
    working.repeat(4000, async () => {
      const { fates, asOf } = valueOf(await read());
      for (const worker of diary.workers) {
        const fate = fates.find(({ consumer }) => consumer === worker.reader.name)!;
        claims.push({ diary, worker, message, fate, from: asOf!, to: Date.now() });
      }
    });
  }
  for (const [index, diary] of diaries.entries()) {
    for (const worker of diary.workers) startWorker(app, diary.combination.name, worker, working);
    startPublisher(app, diary, new Random(seed + index + 1), publishing);
    let seen = 0;
    working.repeat(500, () => {
      for (const message of diary.published.slice(seen).filter(isOpened)) working.now(() => open(diary, message));
      seen = diary.published.length;
    });
  }
  await sleep(trafficMs);
  await publishing.end();
  await sleep(restMs);
  await working.end();

  const tally = (by: (claim: Claim) => string, among = claims) =>
    Object.fromEntries([...Map.groupBy(among, by)].map(([name, { length }]) => [name, length]));
  const stated = claims.filter(({ fate }) => fate.state !== 'unknown' && fate.state !== 'filteredOut');
  const states = tally(({ fate }) => (fate.state === 'unknown' ? `unknown: ${fate.doubt}` : fate.state));
  const kinds = tally(({ diary, worker }) => `${diary.combination.retention} ${worker.reader.ackPolicy}`, stated);
  console.log(`CONCLAVE_WORKLOAD_SEED=${seed} on nats-server ${cluster.version}`, states, kinds);
  expect.soft(claims.filter((claim) => !isTrue(claim)).map(describeClaim)).toEqual([]);
  const missed = claims.filter((claim) => isPlainlyAcknowledged(claim) && claim.fate.state !== 'acknowledged');
  expect.soft(missed.map(describeClaim)).toEqual([]);
  expect
    .soft(Object.keys(states))
    .toEqual(expect.arrayContaining(['filteredOut', 'waiting', 'delivered', 'acknowledged', 'failed']));
  expect
    .soft(Object.keys(kinds).join())
    .toMatch(/^(?=.*limits)(?=.*interest)(?=.*workqueue)(?=.*explicit)(?=.*all)(?=.*none)/);
});
