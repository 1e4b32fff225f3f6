/** Plays one round on a new cluster: set up, plan, run under traffic and the fault, come to rest, judge. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { CommandFactory } from '#engine/deps.ts';
import type { PlanCase } from './case.ts';
import { isReplaced, type Evidence, type Reading } from './evidence.ts';
import { Faults } from './faults.ts';
import { Intruder } from './intruder.ts';
import { judge, unfinishedCopy, type PlanVerdict } from './judge.ts';
import { planCase } from './operator.ts';
import { Oracle } from './oracle.ts';
import type { Round } from './rounds.ts';
import { stage } from './stage.ts';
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
  const conclave = await openConclave(world, commands, {
    before: (subject) => faults.beforeChange(subject),
    after: (subject) => Promise.all(intruders.map((one) => one.afterRequest(subject))),
  });
  const intruders: readonly Intruder[] = staged.map((one) => new Intruder(world, oracle, conclave, faults, one));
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
    intruders.map(async (intruder) => {
      const { name } = intruder.staged.case;
      try {
        const { plan: made, run, planned } = await (round.isShared ? shared() : plan(intruder.staged.case));
        if (made.permit.kind === 'allowed') await intruder.beforeConfirmation();
        const read = await oracle.read(name);
        const idsAfterPlan = read.failure === undefined ? read.ids : intruder.staged.before.ids;
        working.push(intruder.staged.application.runTraffic(traffic.signal));
        const { outcome = null, home = name, alsoNamed } = made.permit.kind === 'allowed' ? await run() : {};
        const { application, ...known } = await intruder.finish();
        const { ledger } = application;
        const shown = alsoNamed ? { ...made, losesPositions: [...(made.losesPositions ?? []), ...alsoNamed] } : made;
        const ending = { outcome, home: isReplaced(known) ? name : home, planned, ended: Date.now() };
        return { ...known, idsAfterPlan, ledger, plan: shown, ...ending };
      } finally {
        faults.stopAwaiting(name);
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
