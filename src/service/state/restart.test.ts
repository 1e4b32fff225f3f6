import { describe, expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import { workRules } from '#domain/cluster/diagnosis/work/rules.ts';
import { advanceIncidents, incidentsOf } from '#domain/cluster/incidents/log.ts';
import { joinedLog } from '#engine/modules/incident-records/earlier-outages.ts';
import { aCluster, at } from '#testing/builders.ts';
import { historyRun, identifiedRun } from '#testing/history-run.ts';
import { Replay } from '#testing/replay.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { monitored, position, work, worker } from '#testing/work-states.ts';

type Run = ReturnType<typeof historyRun>;

const healthy = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('ONE', ['n3']);
const kindsIn = (run: Run) => run.activity().map(({ kind }) => kind);
const problemsIn = ({ history }: Run) => history.rechecks.open;

async function judging(folder: string, start: number, rules = createRules()) {
  const run = historyRun(folder, start, 'prod', rules);
  await run.identify();
  return run;
}

describe('a consumer whose workers were gone when the service stopped', () => {
  const other = monitored({ 'no-pulls-after': '2m', 'no-pulls-critical': '3m' });
  const left = { pending: 40, waiting: 0, delivered: position(5, 0), ackFloor: position(5, 0) };
  const abandoned = work({ S: { consumers: [worker(left, { other })] } });

  async function restarted() {
    const folder = temporaryFolder();
    const first = await judging(folder, 0, workRules());
    await first.poll(abandoned, 100);
    const [before] = problemsIn(first);
    expect(before).toMatchObject({ code: 'consumerNoPulls', severity: 'P2' });
    await first.stop();
    return { folder, before: before!, second: await judging(folder, 300_000, workRules()) };
  }

  it('keeps its finding without a break, with its start and its severity, and has one record', async () => {
    const { before, second } = await restarted();
    const { id, severity, firstSeen } = before;
    for (let poll = 0; poll < 70; poll += 1) {
      await second.poll(abandoned, 1);
      expect(problemsIn(second)).toMatchObject([{ id, severity, firstSeen }]);
    }
    expect(problemsIn(second)[0]).not.toHaveProperty('isUnchecked');
    expect(second.history.findings.spells).toMatchObject([{ from: firstSeen, to: null }]);
  });

  it('loses it once the rules have not found it, and its end counts as unseen', async () => {
    const { second } = await restarted();
    const working = work((ms) => ({
      S: { consumers: [worker({ ...left, delivered: position(6, ms), ackFloor: position(6, ms) }, { other })] },
    }));
    await second.poll(working, 10);
    expect(problemsIn(second)).toMatchObject([{ code: 'consumerNoPulls', isUnchecked: true }]);
    await second.poll(working, 55);
    expect(problemsIn(second)).toEqual([]);
    expect(second.history.findings.spells).toMatchObject([{ to: at(200_000), isCutShort: true }]);
  });

  it('keeps it while its stream cannot be judged, and through another restart', async () => {
    const { folder, second } = await restarted();
    await second.poll(abandoned, 1);
    await second.poll(work({}, healthy.kill('n1').kill('n2')), 60);
    await second.stop();
    const third = await judging(folder, 500_000, []);
    await third.poll(abandoned, 1);
    expect(problemsIn(third)).toMatchObject([{ code: 'consumerNoPulls' }]);
  });
});

it('a server that was down at the restart is the same incident, and its return is listed', async () => {
  const folder = temporaryFolder();
  const first = await judging(folder, 0);
  await first.poll(healthy, 5);
  await first.poll(healthy.kill('n3'), 5);
  const down = (run: Run) => problemsIn(run).find(({ id }) => id === 'serverDown:n3');
  const { firstSeen } = down(first)!;
  const second = await judging(folder, 100_000);
  await second.poll(healthy.kill('n3'), 20);
  expect(down(second)).toMatchObject({ code: 'serverSilent', firstSeen });
  expect(down(second)).not.toHaveProperty('isUnchecked');
  await second.poll(healthy, 5);
  expect(down(second)).toBeUndefined();
  expect(kindsIn(second)).toEqual(['streamUnavailable', 'silence', 'notRunning', 'streamAvailable', 'return']);
});

describe('a service that starts while the cluster is down', () => {
  async function waited(folder: string, from: number, to: number) {
    const { store } = historyRun(folder, from);
    const waiting = await store.wait('prod', { since: at(from), clusterName: 'C1', isRefused: false });
    for (let ms = from; ms <= to; ms += 1000) waiting?.tick(at(ms));
    await store.settled();
    return store;
  }

  async function watched() {
    const folder = temporaryFolder();
    const first = await identifiedRun(folder, 0);
    await first.poll(healthy, 5);
    await first.stop();
    return folder;
  }

  it('records the outage, and not that it was not running', async () => {
    const folder = await watched();
    const store = await waited(folder, 20_000, 200_000);
    const session = historyRun(folder, 200_000);
    const keeper = store.keep('prod', session.history);
    await store.settled();
    await new Promise(setImmediate);
    keeper.tick(at(200_100));
    await store.settled();
    expect(session.activity()).toMatchObject([
      { kind: 'notRunning', since: at(10_000), at: at(20_000) },
      { kind: 'link', state: 'reconnecting', at: at(20_000) },
      { kind: 'link', state: 'live', at: at(200_000) },
    ]);
    expect(session.history.findings.spells).toEqual([
      expect.objectContaining({ code: 'clusterUnreachable', from: at(20_000), to: at(200_000) }),
    ]);
  });

  it('knows at its next start how long it ran, and that it did not watch', async () => {
    const folder = await watched();
    await waited(folder, 20_000, 200_000);
    const third = await identifiedRun(folder, 300_000);
    await third.poll(healthy, 5);
    expect(third.activity().findLast(({ kind }) => kind === 'notRunning')).toMatchObject({ since: at(200_000) });
    expect(third.spans()).toMatchObject([{ to: at(10_000) }, { kind: 'unseen' }, { kind: 'reign' }]);
  });
});

it('a tenant who comes during an outage is told when it began', async () => {
  const run = await identifiedRun(temporaryFolder(), 0);
  await run.poll(healthy, 30);
  await run.poll(healthy.kill('n3'), 30);
  const { incidents, activity } = run.history;
  const replay = new Replay(undefined, []);
  replay.then(58_100, healthy.poll(58_000));
  let log = joinedLog(incidents.log, activity.log, accountId('APP'), at(120_000));
  for (const ms of [120_000, 122_000, 124_000, 126_000])
    log = advanceIncidents(log, replay.then(ms + 100, healthy.kill('n3').poll(ms)));
  expect(incidentsOf(log)).toMatchObject([{ begin: { kind: 'seen', at: incidents.log.open?.begin.at } }]);
});
