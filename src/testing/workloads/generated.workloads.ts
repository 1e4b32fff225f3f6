import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { maxFindingsPerRule } from '#domain/cluster/diagnosis/diagnosis.ts';
import { Random } from '#testing/asset-config/random.ts';
import type { WorkClient } from '#testing/findings/work-client.ts';
import { combinations, consumerConfig, streamConfig } from './combinations.ts';
import { emptyDiary, type Diary } from './diary.ts';
import { WorkloadJudge } from './judge.ts';
import { noteRemovals, readStream, startPublisher } from './publisher.ts';
import { Shift } from './shift.ts';
import { startStage, thresholds } from './stage.ts';
import { startWitness } from './witness.ts';
import { startWorker } from './worker.ts';

const seed = Number(process.env['CONCLAVE_WORKLOAD_SEED'] ?? randomInt(2 ** 31));
const count = 240;
/** So few that findings are never grouped, and each has its own severity. */
const perAccount = 2;
/** The accounts that are also watched by a user of their own. */
const ownWatches = 12;
/** In ms. Workers go on after the publishers, so that the last reports are of streams at rest. */
const [trafficMs, restMs] = [150_000, 35_000];

// With this many troubles at once, the later ones would only be counted.
Object.assign(maxFindingsPerRule, { other: 2 * count });

async function create(app: WorkClient, { combination }: Diary) {
  const { name, readers } = combination;
  await app.stream(name, streamConfig(combination));
  for (const one of readers)
    await app.api(`CONSUMER.CREATE.${name}.${one.name}`, { stream_name: name, config: consumerConfig(name, one) });
}

/** The removals in the diary are those that a read of each message shows. */
async function expectComplete(app: WorkClient, diary: Diary) {
  const kept = async () => {
    await noteRemovals(app, diary);
    return diary.published.filter(({ removed }) => removed === undefined).map(({ seq }) => seq);
  };
  const { name } = diary.combination;
  const [before, read, after] = [await kept(), await readStream(app, name), await kept()];
  expect.soft(before, name).toEqual(expect.arrayContaining([...read]));
  expect.soft(read, name).toEqual(expect.arrayContaining(after));
}

test(`${count} generated workloads, CONCLAVE_WORKLOAD_SEED=${seed}`, { timeout: 600_000 }, async () => {
  const accounts = Array.from({ length: count / perAccount }, (_, index) => `A${index}`);
  const exporting = accounts.filter((_, index) => index % 2 === 1);
  const { cluster, clientOf, credentialsOf } = await startStage(accounts, { heard: exporting });
  onTestFinished(() => cluster.dispose());
  console.log(`CONCLAVE_WORKLOAD_SEED=${seed} on nats-server ${cluster.version}`);
  const diaries = combinations(new Random(seed), count, cluster.version).map(emptyDiary);
  const workloads: { account: string; app: WorkClient; diary: Diary }[] = [];
  for (const account of accounts) {
    const app = await clientOf(account);
    onTestFinished(() => app.close());
    workloads.push(...diaries.splice(0, perAccount).map((diary) => ({ account, app, diary })));
  }
  for (const { app, diary } of workloads) await create(app, diary);

  async function watchAs(user: string) {
    const { close, follow } = await startWitness(cluster, { thresholds, credentials: credentialsOf(user) });
    onTestFinished(close);
    const own = workloads.filter(({ account }) => user === 'admin' || account === user);
    return Promise.all(
      own.map(async ({ account, diary }) => {
        const consumers = diary.workers.map(({ reader }) => reader.name);
        const hasAdvisories = user === account || exporting.includes(account);
        return { diary, hasAdvisories, ...(await follow(diary.combination.name, consumers)) };
      }),
    );
  }
  const [system = [], ...others] = await Promise.all(['admin', ...accounts.slice(0, ownWatches)].map(watchAs));

  const [publishing, working] = [new Shift(), new Shift()];
  const traffic = { from: Date.now(), to: Date.now() + trafficMs };
  for (const [index, { app, diary }] of workloads.entries()) {
    for (const worker of diary.workers) startWorker(app, diary.combination.name, worker, working);
    startPublisher(app, diary, new Random(seed + index + 1), publishing);
    working.after(index * 12, () => working.repeat(3000, () => noteRemovals(app, diary)));
  }
  await sleep(trafficMs);
  await publishing.end();
  await sleep(restMs);
  const end = Date.now();
  await working.end();
  const levels = Object.entries({ system, account: others.flat() }).map(([level, watched]) => ({
    level,
    heard: watched.map(({ diary, testimony, hasAdvisories }) => [diary, testimony(), hasAdvisories] as const),
  }));
  await Promise.all(workloads.map(({ app, diary }) => expectComplete(app, diary)));

  for (const { level, heard } of levels) {
    const judge = new WorkloadJudge(traffic, end);
    for (const one of heard) judge.hear(...one);
    console.log([`At the ${level} level:`, judge.summary, ...judge.unrevealed, ...judge.errors].join('\n'));
    expect.soft(judge.errors.length, `errors at the ${level} level`).toBe(0);
  }
});
