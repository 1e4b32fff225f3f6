import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Behind } from '#domain/cluster/trends/behind.ts';
import { ConsumerTimesModule } from '#engine/modules/consumer-times/module.ts';
import { Random } from '#testing/asset-config/random.ts';
import { recordingPage } from '#testing/engine/held-session.ts';
import { monitor } from '#testing/findings/work-client.ts';
import { served } from '#testing/levels/served.ts';
import { combinations, consumerConfig, describeCombination, streamConfig, takes } from './combinations.ts';
import { emptyDiary, type Diary, type Published, type Span, type WorkerDiary } from './diary.ts';
import { noteRemovals, startPublisher } from './publisher.ts';
import { Shift } from './shift.ts';
import { startStage } from './stage.ts';
import { startWorker } from './worker.ts';

const seed = Number(process.env['CONCLAVE_WORKLOAD_SEED'] ?? randomInt(2 ** 31));
const count = 60;
/** In ms. Messages expire after 40 s, and no healthy worker leaves one unfinished for as long as the threshold. */
const [trafficMs, threshold] = [60_000, 30_000];
/** A report is at most this old when it arrives, and its consumer has been read this long after it (ms). */
const [onItsWay, readWithin] = [1000, 2500];
const healthy = ['prompt', 'batch', 'longJobs', 'nak', 'delayedNak', 'poison'];

/** What Conclave said of one report. */
interface Statement {
  readonly diary: Diary;
  readonly worker: WorkerDiary;
  readonly reportedAt: number;
  readonly heardAt: number;
  readonly behind: Behind | null;
}

/** When the message ceased to be this worker's to finish. */
function endOf({ reader, received }: WorkerDiary, { seq, removed }: Published): Span {
  const { deliveries: [delivered] = [], acked, givenUp } = received.get(seq) ?? {};
  const unacked = reader.ackPolicy === 'none' && delivered ? { from: delivered - onItsWay, to: delivered } : undefined;
  const ends = [removed, acked, givenUp, unacked].filter((one) => one !== undefined);
  return { from: Math.min(...ends.map(({ from }) => from)), to: Math.min(...ends.map(({ to }) => to)) };
}

/** The bounds that the diaries set on the age of the oldest unfinished message. */
function truthOf({ diary, worker, reportedAt, heardAt }: Statement) {
  const own = diary.published.filter(({ subject }) => takes(worker.reader, subject));
  // A rollup can move the ack floor past a message that a worker holds. The server then counts it as finished.
  const isDropped = ({ seq }: Published) =>
    worker.received.has(seq) && diary.published.some((one) => one.isRollup && one.seq > seq);
  const certain = own.find((one) => endOf(worker, one).from > heardAt && !isDropped(one));
  const possible = own.find((one) => endOf(worker, one).to > reportedAt - onItsWay);
  return {
    least: Math.max(0, reportedAt - onItsWay - (certain?.accepted.to ?? Infinity)),
    most: Math.max(0, reportedAt - (possible?.accepted.from ?? Infinity) + onItsWay),
  };
}

function errorIn(statement: Statement): readonly string[] {
  const { diary, worker, behind } = statement;
  const truth = truthOf(statement);
  if (behind === null || (behind.least <= truth.most && (behind.most ?? Infinity) >= truth.least)) return [];
  return [`${describeCombination(diary.combination)} ${worker.reader.name}: ${JSON.stringify({ behind, truth })}`];
}

test(
  `how far behind ${count} generated workloads are, CONCLAVE_WORKLOAD_SEED=${seed}`,
  { timeout: 300_000 },
  async () => {
    const { cluster, clientOf, credentialsOf } = await startStage(['app'], {});
    onTestFinished(() => cluster.dispose());
    const app = await clientOf('app');
    onTestFinished(() => app.close());
    const diaries = combinations(new Random(seed), count, cluster.version).map(emptyDiary);
    for (const { combination } of diaries) {
      const { name, readers } = combination;
      await app.stream(name, { ...streamConfig(combination), ...monitor({ 'behind-critical': `${threshold}ms` }) });
      for (const one of readers)
        await app.api(`CONSUMER.CREATE.${name}.${one.name}`, { stream_name: name, config: consumerConfig(name, one) });
    }
    const { user, password } = credentialsOf('app');
    const server = `127.0.0.1:${cluster.server('n1').clientPort}`;
    const { holder } = await served({ server }, { NATS_USER: user, NATS_PASSWORD: password });
    const page = recordingPage(holder);
    onTestFinished(page.close);
    const listed = page.watch('consumerList');
    await vi.waitUntil(() => listed()?.length === diaries.flatMap(({ workers }) => workers).length, 60_000);

    const apiErrors = async () => ((await app.api('INFO'))['api'] as { errors: number }).errors;
    const errorsBefore = await apiErrors();
    const shift = new Shift();
    for (const [index, diary] of diaries.entries()) {
      for (const worker of diary.workers) startWorker(app, diary.combination.name, worker, shift);
      startPublisher(app, diary, new Random(seed + index + 1), shift);
      shift.after(index * 30, () => shift.repeat(2000, () => noteRemovals(app, diary)));
    }
    const statements = new Map<string, Statement>();
    const alarmed = new Set<string>();
    const { book } = holder.session!.modules!.get(ConsumerTimesModule).behind;
    const listening = new Shift();
    listening.repeat(250, () => {
      const { model } = holder.view!;
      for (const [stream, { rows, sources }] of model.consumersByStream)
        for (const [index, row] of rows.entries()) {
          const diary = diaries.find(({ combination }) => combination.name === model.streams.get(stream)?.name)!;
          const worker = diary.workers.find(({ reader }) => reader.name === row.name)!;
          const [reportedAt = Infinity, heardAt] = [sources[index]?.stamp.at, Date.now()];
          const id = `${row.key} ${reportedAt}`;
          if (heardAt - reportedAt > readWithin && !statements.has(id))
            statements.set(id, { diary, worker, reportedAt, heardAt, behind: book.of(row) });
        }
      for (const { findings } of holder.view!.rows('incidents')?.values() ?? [])
        for (const { code, subjects } of findings)
          if (code === 'consumerThreshold') for (const { name } of subjects) alarmed.add(name);
    });
    await sleep(trafficMs);
    await listening.end();
    await shift.end();
    await Promise.all(diaries.map((diary) => noteRemovals(app, diary)));

    const all = [...statements.values()];
    const late = all.filter((one) => truthOf(one).least > 0);
    const exact = late.filter(({ behind }) => behind !== null && behind.least === behind.most);
    const errors = (await apiErrors()) - errorsBefore;
    const unknown = all.filter(({ behind }) => behind === null).length;
    console.log(
      `nats-server ${cluster.version}: ${all.length} reports, ${unknown} unknown. Of ${late.length} with a late message, ${exact.length} exact. ${errors} API errors.`,
    );
    expect.soft(all.flatMap(errorIn)).toEqual([]);
    expect.soft(exact.length).toBeGreaterThan(0.8 * late.length);
    const kinds = exact.flatMap(({ diary, worker: { reader } }) => [
      diary.combination.retention,
      `ack ${reader.ackPolicy}`,
      `${reader.filter.length > 1 ? 'several' : reader.filter.length} filters`,
    ]);
    expect.soft(new Set(kinds).size, [...new Set(kinds)].join()).toBe(9);
    // The rule on API errors begins at 20 a minute on one server.
    expect.soft(errors).toBeLessThan(20);
    const behaviours = diaries.flatMap(({ combination: { name, readers } }) =>
      readers.flatMap((one) => (alarmed.has(`app / ${name} / ${one.name}`) ? [one.behaviour] : [])),
    );
    expect.soft(behaviours).toContain('absent');
    expect.soft(behaviours.filter((one) => healthy.includes(one))).toEqual([]);
  },
);
