import { readdirSync, rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { accountId, serverName } from '#domain/base/ids.ts';
import { findingRecords } from '#domain/cluster/diagnosis/finding-record.ts';
import { selectIncident } from '#domain/cluster/incidents/select.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { EventReader } from '#engine/modules/activity/event-reader.ts';
import { TenantActivity } from '#engine/modules/activity/tenant-activity.ts';
import { earlierOutages } from '#engine/modules/incident-records/earlier-outages.ts';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { historyRun, identifiedRun } from '#testing/history-run.ts';
import { aFinding, aStream } from '#testing/incidents.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { keyOf } from '#testing/trends.ts';

const hour = 3_600_000;
const all = ['n1', 'n2', 'n3'];
const withStreams = (count: number, on: readonly string[]) =>
  Array.from({ length: count }).reduce<TestCluster>(
    (cluster, _, index) => cluster.withStream(`S${index}`, on),
    aCluster().withServers(...all),
  );
const about = (name: string) => ({ part: { kind: 'stream', stream: keyOf(name) } }) as const;

it('has the outage of each of many streams after a restart, under the same ids', async () => {
  const [folder, cluster] = [temporaryFolder(), withStreams(600, ['n3']).withStream('SPARED', ['n1'])];
  const first = await identifiedRun(folder, 0);
  await first.poll(cluster, 4);
  const ids = async (state: TestCluster) =>
    first.poll(state, 2).then(() => first.events(about('S300')).map(({ id }) => id));
  const [linked] = await ids(cluster.kill('n3'));
  await ids(cluster);
  expect(first.history.activity.rows.has(linked!)).toBe(false);
  await first.stop();

  const second = await identifiedRun(folder, 12 * 24 * hour);
  await second.poll(cluster, 1);
  expect(second.events({ event: linked! })).toMatchObject([{ kind: 'streamUnavailable', subject: 'APP/S300' }]);
  expect(second.events(about('S1')).map(({ kind }) => kind)).toEqual([
    'streamUnavailable',
    'streamAvailable',
    'notRunning',
  ]);
  const incidents = (history: HistoryQuery) => [...second.topics().rows('incidentRecords', { history })!.values()];
  expect(incidents(about('S599'))).toMatchObject([{ effect: 'unavailable', unavailable: { count: 600 } }]);
  expect(incidents({})[0]?.unavailable).not.toHaveProperty('others');
  expect(incidents(about('SPARED'))).toEqual([]);
  expect(selectIncident(incidents({})[0]!, about('SPARED'))).toMatchObject([{ effect: 'unknown' }]);
  expect(incidents({ period: { from: at(hour), to: at(2 * hour) } })).toEqual([]);

  const ofTenant = (account: string) => earlierOutages(second.history.activity.log, accountId(account), at(hour));
  expect(ofTenant('APP')).toMatchObject([{ unavailable: { count: 600 }, end: { at: at(12_100) } }]);
  expect(ofTenant('OTHER')).toEqual([]);
  const stranger = new EventReader(second.history.activity.log, new TenantActivity(accountId('OTHER')));
  expect(stranger.select(new Map(), about('S1')).size).toBe(0);
});

it('lists a move once it is complete, for the stream and both servers', async () => {
  const run = await identifiedRun(temporaryFolder(), 0);
  for (const on of [['n1'], ['n1', 'n2'], ['n2']])
    await run.poll(
      aCluster()
        .withServers(...all)
        .withStream('S', on, { replicas: 1, config: true }),
      2,
    );
  const moves = (query: HistoryQuery) => run.events(query).filter(({ kind }) => kind === 'streamMoved');
  expect(moves(about('S'))).toMatchObject([{ from: 'n1', to: 'n2' }]);
  expect(all.map((name) => moves({ part: { kind: 'server', server: serverName(name) } }).length)).toEqual([1, 1, 0]);
});

it('says up to when it has dropped entries, and drops no other kind for them', () => {
  const run = historyRun(temporaryFolder(), 0);
  const { log } = run.history.activity;
  for (let n = 0; n < 600; n += 1) log.add({ kind: 'streamCreated', at: at(n), subject: `S${n}` });
  for (let n = 0; n < 5000; n += 1) log.add({ kind: 'consumerCreated', at: at(1000 + n), subject: `C${n}` });
  const early = () => run.events({ period: { from: at(0), to: at(0) } });
  expect(early()).toMatchObject([{ subject: 'S0' }, { kind: 'dropped', group: 'consumers' }]);
  log.archive.expire(at(15 * 24 * hour));
  expect(early()).toEqual([]);
});

it.each([
  ['a stream that is not among the busiest', 'S109', false],
  ['a folder that has only the last day', 'S0', true],
])('charts a time ten days ago for %s', async (_, name, lacksWeeks) => {
  const [folder, cluster] = [temporaryFolder(), withStreams(110, ['n1'])];
  const first = await identifiedRun(folder, 0);
  await first.poll(
    cluster.changeStreams(() => ({ bytes: 4096 })),
    35,
  );
  await first.stop();
  const weeks = readdirSync(`${folder}/history`).find((file) => file.includes('.weeks.'));
  if (lacksWeeks) rmSync(`${folder}/history/${weeks!}`);

  const second = await identifiedRun(folder, hour);
  await second.poll(cluster, 1);
  second.skipTo(240 * hour);
  await second.poll(cluster, 1);
  const range = { from: at(0), to: at(hour / 2) };
  const trend = second
    .topics()
    .rows('trend', { trend: { kind: 'stream', id: keyOf(name), range } })!
    .get('');
  expect(trend).toMatchObject({ step: hour / 4, lines: { storage: { values: [4096, null, null] } } });
});

it('has a finding that was open at the stop, with its end unknown', async () => {
  const [folder, cluster] = [temporaryFolder(), withStreams(1, all)];
  const first = await identifiedRun(folder, 0);
  const finding = aFinding({ code: 'streamFull', subjects: [aStream('S0')], firstSeen: at(0) });
  first.history.findings.observe([finding], () => finding.subjects);
  await first.stop();
  const second = await identifiedRun(folder, hour);
  await second.poll(cluster, 1);
  expect([...findingRecords(second.history.findings.spells, about('S0')).values()]).toMatchObject([
    { code: 'streamFull', subjects: finding.subjects, end: null, unseenSince: at(0) },
  ]);
});
