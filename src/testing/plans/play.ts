/** Plays one round on a new cluster: set up, plan, run under traffic and the fault, come to rest, judge. */
import { setTimeout as sleep } from 'node:timers/promises';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { Application } from './application.ts';
import type { PlanCase } from './case.ts';
import type { Evidence, Reading } from './evidence.ts';
import { Faults } from './faults.ts';
import { judge, unfinishedCopy, type PlanVerdict } from './judge.ts';
import { planCase } from './operator.ts';
import { Oracle } from './oracle.ts';
import type { Round } from './rounds.ts';
import { openConclave, startWorld, type PlanWorld } from './world.ts';

export interface Trial {
  readonly evidence: Evidence;
  readonly verdict: PlanVerdict;
}

/** How long a stream may take to come to rest, and how long it must then stay unchanged, or stuck (ms). */
const [restWithin, restFor, stuckFor] = [60_000, 2000, 15_000];

export async function playRound(line: Line, round: Round, commands: CommandFactory): Promise<readonly Trial[]> {
  const world = await startWorld(line);
  const traffic = new AbortController();
  try {
    return await play(world, round, commands, traffic);
  } finally {
    traffic.abort();
    await world.close();
  }
}

async function play(
  world: PlanWorld,
  round: Round,
  commands: CommandFactory,
  traffic: AbortController,
): Promise<readonly Trial[]> {
  const oracle = new Oracle(world);
  const faults = new Faults(world, round);
  const staged = await Promise.all(round.cases.map((one) => stage(world, oracle, one)));
  await faults.afterSetUp();
  const conclave = await openConclave(world, commands, (subject) => faults.beforeChange(subject));
  const streams = conclave.page.watch('streams');
  const isSeen = ({ name }: PlanCase) => streams.rows().some((row) => row.name === name && row.config !== null);
  await streams.until(() => round.cases.every(isSeen), 'the streams of the round', 60_000);
  streams.end();
  await faults.beforePlans();

  const plan = async (one: PlanCase) => {
    const { plan: made, run } = await planCase(world, conclave, one, patienceOf(round, one));
    return { plan: made, run: once(run), planned: Date.now() };
  };
  const shared = once(() => plan(round.cases[0]!));
  const working: Promise<void>[] = [];
  const outcomes = Promise.all(
    staged.map(async ({ application, ...known }) => {
      try {
        const { plan: made, run, planned } = await (round.isShared ? shared() : plan(known.case));
        const read = await oracle.read(known.case.name);
        const idsAfterPlan = read.failure === undefined ? read.ids : known.before.ids;
        working.push(application.runTraffic(traffic.signal));
        const { outcome = null, home = known.case.name, alsoNamed } = made.permit.kind === 'allowed' ? await run() : {};
        const { ledger } = application;
        const shown = alsoNamed ? { ...made, losesPositions: [...(made.losesPositions ?? []), ...alsoNamed] } : made;
        return { ...known, idsAfterPlan, ledger, plan: shown, outcome, home, planned, ended: Date.now() };
      } finally {
        faults.stopAwaiting(known.case.name);
      }
    }),
  );
  const [ended] = await Promise.all([outcomes, faults.during(outcomes)]);
  traffic.abort();
  await Promise.all(working);
  const atRisk = ended.filter(({ plan: made, outcome }) => made.mayNeedUpdate && outcome?.kind === 'verified');
  if (faults.kill !== null) await Promise.all(atRisk.map(({ home }) => updateIfUnavailable(world, oracle, home)));

  return Promise.all(
    ended.map(({ planned, ended: at, home, ...known }) =>
      judgeAtRest(oracle, home, (after) => ({
        ...known,
        after,
        version: world.cluster.version,
        kill: faults.kill,
        times: { planned, ended: at, read: Date.now() },
      })),
    ),
  );
}

/** Does what the plan advises if a crash has stopped a replica. The stream is then judged like any other. */
async function updateIfUnavailable({ api }: PlanWorld, oracle: Oracle, name: string): Promise<void> {
  if ((await oracle.read(name)).failure === undefined) return;
  // A stream that cannot be updated stays unavailable, which the judge finds.
  await api<{ config: object }>(`STREAM.INFO.${name}`)
    .then(({ config }) => api(`STREAM.UPDATE.${name}`, config))
    .catch(() => undefined);
}

/** In ms. Restores are refused until the servers have been up for 45 s, and a dead server is noticed after about ten. */
function patienceOf({ fault, isShared }: Round, { wish }: PlanCase): number {
  if (isShared || wish.kind === 'streamRestore') return 70_000;
  return fault === 'outage' ? 25_000 : 10_000;
}

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
}

async function stage(world: PlanWorld, oracle: Oracle, one: PlanCase) {
  const application = new Application(world, one);
  await application.setUp(oracle);
  // On 2.10, each replica of an interest stream removes exhausted messages in its own time.
  const exhausted = one.readers.flatMap(({ fates }) => fates).filter((fate) => fate === 'exhausted').length;
  let last = '';
  const unchanged = async () => {
    const reading = await oracle.read(one.name);
    const isSame = last === JSON.stringify(reading);
    last = JSON.stringify(reading);
    const isWhole = reading.replicas.filter(({ messages }) => messages >= reading.ids.length - exhausted).length;
    return isSame && reading.failure === undefined && isWhole === one.members.length ? reading : null;
  };
  const before = await waitFor(unchanged, { what: `${one.name} at rest` });
  return { case: one, application, before, firstOfTraffic: application.ledger.published.length };
}

/** A replica may still be catching up, so a breach counts only if it lasts, or if waiting cannot undo it. */
async function judgeAtRest(oracle: Oracle, name: string, evidenceOf: (after: Reading) => Evidence): Promise<Trial> {
  const deadline = Date.now() + restWithin;
  let last = { text: '', since: 0 };
  for (;;) {
    const after = await oracle.read(name);
    const text = JSON.stringify(after);
    if (text !== last.text) last = { text, since: Date.now() };
    const evidence = evidenceOf(after);
    const verdict = judge(evidence);
    const isMoving = after.config !== null && after.replicas.length > Number(after.config['num_replicas']);
    const isStuck = after.failure !== undefined || verdict.excuses.includes(unfinishedCopy);
    const isAtRest = !isMoving && Date.now() - last.since >= (isStuck ? stuckFor : restFor);
    const isDecided = verdict.breaches.every(({ rule }) => rule === 'tooMany' || rule === 'falseAlarm');
    if ((isAtRest && isDecided) || Date.now() > deadline) return { evidence, verdict };
    await sleep(restFor / 2);
  }
}
