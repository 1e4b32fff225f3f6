import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { aRun } from '#testing/evacuate.ts';
import { historyRun, identifiedRun } from '#testing/history-run.ts';
import { Replay } from '#testing/replay.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { maxClusterHistories } from './history-files.ts';
import { activityPart } from './history-parts.ts';

const healthy = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('ONE', ['n3']);
const lagging = healthy.changeStream('S', { positions: { n2: 60 } });

describe.each([0, 3])('history that is restored after %i polls', (polls) => {
  async function restarted(folder: string, state: TestCluster, start = 100_000) {
    const run = historyRun(folder, start);
    await run.poll(state, polls);
    await run.identify();
    await run.poll(state, 5);
    expect(run.warnings).toEqual([]);
    return run;
  }

  it('has an outage that ended just before the process was killed, and the gap', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    await first.poll(healthy, 5);
    await first.poll(healthy.kill('n3'), 5);
    await first.poll(healthy, 1);
    const second = await restarted(folder, healthy);
    expect(first.topics().rows('incidentRecords')!.size).toBe(1);
    expect(second.topics().rows('incidentRecords')!).toEqual(first.topics().rows('incidentRecords')!);
    expect(second.activity()).toMatchObject([
      { kind: 'streamUnavailable', subject: 'APP/ONE' },
      { kind: 'silence', subject: 'n3' },
      { kind: 'streamAvailable', subject: 'APP/ONE' },
      { kind: 'return', subject: 'n3' },
      { kind: 'notRunning', since: at(20_100), at: at(100_000) },
    ]);
  });

  it('has the trends, with a gap while the service was not running', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    for (let n = 0; n < 15; n += 1) await first.poll(healthy.changeStream('S', { lastSeq: 100 + 20 * n }), 1);
    await first.stop();
    const trend = (await restarted(folder, healthy)).rates();
    const rates = trend?.lines.rate?.values ?? [];
    expect(trend?.since).toBe(at(100));
    expect(rates.slice(0, 20)).toEqual([null, ...new Array<number>(5).fill(10), ...new Array<null>(14).fill(null)]);
    expect(rates.at(-1)).toBe(0);
  });

  it('has who did what, and the failed messages', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    await first.poll(healthy, 1);
    const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
    const client = {
      account: 'APP',
      name: 'deployer',
      user: null,
      isUserWithheld: true,
      address: '::1',
      language: null,
    };
    const facts = { client, changes: [{ field: 'max_msgs', from: null, to: '1' }], amount: 3, sequence: '9' };
    const entries = [
      { kind: 'streamChanged', at: at(1), subject: 'APP/S', ...facts, isRoutine: true, isPolled: true },
      { kind: 'flood', channel: 'requests', at: at(2), subject: 'APP', account: accountId('APP') },
    ] as const;
    const failure = {
      ...{ consumer: consumerKey(stream, consumerName('C')), sequence: 18446744073709551615n, deliveries: 2 },
      ...({ event: 'messageTerminated', why: 'bad', at: at(3), time: serverMs(3) } as const),
    };
    for (const entry of entries) first.history.activity.log.add(entry);
    first.history.failures.report(failure);
    await first.stop();
    const second = await restarted(folder, healthy);
    expect(second.activity()).toMatchObject([...entries, { kind: 'notRunning' }]);
    expect(second.history.failures.all).toMatchObject([failure]);
  });

  it('has the events of a version that knew neither clients nor failed messages', async () => {
    const folder = temporaryFolder();
    const row = { id: '1', at: at(5), times: 2, since: at(1), kind: 'quorumLost', subject: 'APP/S' };
    const items = [{ ...row, from: null, to: null, place: { kind: 'stream', stream: '\nAPP\nS' } }];
    mkdirSync(join(folder, 'history'), { recursive: true });
    writeFileSync(join(folder, 'history', 'prod.activity.json'), JSON.stringify({ version: 1, head: null, items }));
    const run = await restarted(folder, healthy);
    expect(run.activity()).toEqual([
      { ...items[0], id: '1700000000001-e71139d7' },
      expect.objectContaining({ kind: 'notRunning' }),
    ]);
  });

  it('claims no election in the gap', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    await first.poll(healthy, 5);
    await first.stop();
    const second = await restarted(folder, healthy.withMetaLeader('n2').changeStream('S', { leader: 'n2' }));
    expect(second.activity().map(({ kind }) => kind)).toEqual(['notRunning']);
    expect(second.spans()).toMatchObject([
      { kind: 'reign', leader: { server: 'n1' }, to: at(10_000) },
      { kind: 'unseen' },
      { kind: 'reign', leader: { server: 'n2' }, begin: 'seen', to: null },
    ]);
  });

  it('has the lag from before and after each gap, and none within', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    await first.poll(healthy, 5);
    await first.poll(lagging, 5);
    await first.stop();
    await (await restarted(folder, healthy)).stop();
    const third = await restarted(folder, healthy.changeStream('S', { positions: { n3: 90 } }), 200_000);
    const lagOf = (server: string) =>
      [5000, 19_000, 50_000, 107_000, 150_000, 207_000].map((ms) => third.lagAt(server, ms));
    expect(lagOf('n1')).toEqual([0, 0, -1, 0, -1, 0]);
    expect(lagOf('n2')).toEqual([0, 40, -1, 0, -1, 0]);
    expect(lagOf('n3')).toEqual([0, 0, -1, 0, -1, 10]);
  });

  it('goes on when the clock went back', async () => {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 1_000_000);
    await first.poll(lagging, 5);
    await first.poll(healthy.kill('n3'), 5);
    await first.stop();
    const second = await restarted(folder, healthy.withMetaLeader('n2'), 0);
    expect(second.spans()).toMatchObject([{ leader: { server: 'n2' }, to: null }]);
    expect(second.lagAt('n2', 1_009_000)).toBe(0);
    expect(second.activity()).toContainEqual(expect.objectContaining({ kind: 'notRunning', since: at(0), at: at(0) }));
    expect([...second.topics().rows('incidentRecords')!.values()]).toMatchObject([{ end: { kind: 'unseen' } }]);
  });
});

describe('an evacuation', () => {
  async function after(run: EvacuationRun, restarts = 1) {
    const folder = temporaryFolder();
    let latest = await identifiedRun(folder, 0);
    await latest.poll(healthy, 1);
    latest.driver.run = run;
    await latest.poll(healthy, 1);
    for (let n = 1; n <= restarts; n += 1) {
      latest = await identifiedRun(folder, n * 100_000);
      await latest.poll(healthy, 1);
    }
    expect(latest.warnings).toEqual([]);
    return { run: latest.history.evacuation.run ?? undefined, kinds: latest.activity().map(({ kind }) => kind) };
  }
  const stream = [...new Replay().then(100, healthy.poll(0)).streams.keys()][0]!;
  const failed = [{ stream, outcome: { kind: 'aborted', reason: 'noLeader' } }] as const;

  it.each(['running', 'cancelling'] as const)('that was %s comes back paused, and says so once', async (kind) => {
    const saved = aRun({ state: { kind }, streams: [stream], sent: [stream], failed });
    const { run, kinds } = await after(saved, 2);
    expect(run).toEqual({ ...saved, sent: [], state: { kind: 'paused', interrupted: kind } });
    expect(kinds.slice(1)).toEqual(['notRunning', 'evacuationPaused', 'notRunning']);
  });

  it('that was halted keeps its reason, and one that ended is gone', async () => {
    const halted = aRun({ state: { kind: 'stopped', alarm: { kind: 'serverSilent', server: serverName('n2') } } });
    expect((await after(halted)).run).toEqual(halted);
    expect((await after(aRun({ state: { kind: 'ended' } }))).run).toBeUndefined();
  });
});

describe('the files', () => {
  async function saved() {
    const folder = temporaryFolder();
    const run = await identifiedRun(folder, 0);
    await run.poll(healthy, 3);
    await run.poll(healthy.kill('n3'), 3);
    return { folder, run, fileOf: (part: string) => join(folder, 'history', `prod.${part}.json`) };
  }

  it('belong to one cluster', async () => {
    const other = await identifiedRun((await saved()).folder, 100_000, 'staging');
    await other.poll(healthy, 3);
    expect([other.activity(), other.topics().rows('incidentRecords')!.size]).toEqual([[], 0]);
  });

  it.each([
    ['is damaged', (text: string) => text.slice(0, 40)],
    ['is damaged', (text: string) => text.replace('"at":', '"at":1e99,"was":')],
    ['is from another version', (text: string) => text.replace('"version":1', '"version":2')],
  ])('are skipped one by one, with the warning "%s"', async (warning, spoil) => {
    const { folder, fileOf } = await saved();
    writeFileSync(fileOf('activity'), spoil(readFileSync(fileOf('activity'), 'utf8')));
    const run = await identifiedRun(folder, 100_000);
    await run.poll(healthy, 1);
    expect(run.warnings).toEqual([expect.stringContaining(`prod.activity.json ${warning}`)]);
    expect(run.activity().map(({ kind }) => kind)).toEqual(['notRunning']);
    expect(run.topics().rows('incidentRecords')!.size).toBe(1);
  });

  it('stay within their size by leaving out the oldest entries', async () => {
    const { folder, run, fileOf } = await saved();
    for (let n = 0; n < 300; n += 1)
      run.history.activity.log.add({ kind: 'shutdown', at: at(n), subject: String(n), from: 'é'.repeat(4000) });
    await run.stop();
    expect(statSync(fileOf('activity')).size).toBeLessThanOrEqual(activityPart.maxBytes);
    const next = await identifiedRun(folder, 100_000);
    await next.poll(healthy, 1);
    expect(next.activity().at(-2)?.subject).toBe('299');
  });

  it('that cannot be written cause one warning, and are written later', async () => {
    const { folder, run, fileOf } = await saved();
    rmSync(fileOf('activity'));
    mkdirSync(fileOf('activity'));
    await run.poll(healthy, 10);
    await run.poll(healthy, 10);
    expect(run.warnings).toEqual([expect.stringContaining(`History cannot be saved in ${folder}`)]);
    rmSync(fileOf('activity'), { recursive: true });
    await run.stop();
    expect(readFileSync(fileOf('activity'), 'utf8')).toContain('"return"');
  });

  it('of the clusters that were seen longest ago are removed', async () => {
    const { folder, fileOf } = await saved();
    for (let n = 0; n < maxClusterHistories; n += 1) {
      const file = join(folder, 'history', `c${String(n)}.alive.json`);
      cpSync(fileOf('alive'), file);
      utimesSync(file, 1000 + n, 1000 + n);
    }
    await identifiedRun(folder, 100_000);
    const others = readdirSync(join(folder, 'history')).filter((name) => !name.startsWith('prod.'));
    expect(others).toHaveLength(maxClusterHistories - 1);
    expect(others).not.toContain('c0.alive.json');
  });
});
