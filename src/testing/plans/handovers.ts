/** Takes a conversion, a failover or the return of an origin through its plan to the outcome, with the service's code. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { controlsOf, currentLeg, whereabouts } from '#domain/handovers/course.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { Handover, HandoverChoices, HandoverControl } from '#domain/handovers/handover.ts';
import type { HandoverPlan } from '#domain/handovers/plan.ts';
import { valueOf } from '#testing/nats-home.ts';
import { keysOf, streamSettings, type HandoverWish, type PlanCase } from './case.ts';
import type { JudgedPlan, Planned } from './evidence.ts';
import type { OpenConclave, PlanWorld } from './world.ts';

/** In ms. Conclave has to see the account's user, a new mirror and its link first, and each step outlasts a restart. */
const [planWithin, restWithin] = [60_000, 180_000];

const successorOf = (name: string) => `${name}_NEW`;

export async function planHandover(
  world: PlanWorld,
  conclave: OpenConclave,
  one: PlanCase,
  wish: HandoverWish,
): Promise<Planned> {
  await conclave.client();
  const [{ stream }, { stream: successor }] = [keysOf(one.name), keysOf(successorOf(one.name))];
  if (wish.kind === 'streamConvert') {
    const { storage, retention, num_replicas: replicas } = wish.change;
    const to = { cluster: null, stream: wish.isRenamed ? successor : stream };
    return planChoices(world, conclave, { kind: 'convert', stream, to, storage, retention, replicas });
  }
  await createMirror(world, one, wish);
  const failover = await planChoices(world, conclave, { kind: 'failOver', stream: successor, subjects: [] });
  if (wish.kind === 'streamFailOver') return failover;
  const { outcome } = await failover.run();
  if (outcome.kind !== 'verified')
    throw new Error(`no failover of ${one.name}: ${JSON.stringify([failover.plan.permit, outcome])}`);
  const back = await planChoices(world, conclave, { kind: 'comeBack', stream: successor, until: 'mirror' });
  return { ...back, plan: { ...failover.plan, ...back.plan } };
}

async function createMirror({ insist }: PlanWorld, one: PlanCase, wish: HandoverWish): Promise<void> {
  const name = successorOf(one.name);
  const mirror = { name: one.name, ...(wish.kind === 'originComeBack' && { opt_start_seq: wish.mirroredFrom }) };
  await insist(`STREAM.CREATE.${name}`, { ...streamSettings(one), ...wish.change, name, subjects: [], mirror });
}

/** Waits for what a person with the dialog open would see pass: replicas behind, or a link that is not known yet. */
export async function planChoices(
  { cluster }: PlanWorld,
  conclave: OpenConclave,
  choices: HandoverChoices,
): Promise<Planned> {
  const ready = async () => {
    const made = valueOf(valueOf(await conclave.page.call('planHandover', choices)));
    const mayStrand =
      made.obstacles.length === 0 && made.figures?.kind === 'failOver' && made.figures.stranded.most !== 0;
    const codes = made.obstacles.map(({ code }) => code);
    return mayStrand || codes.includes('unsettled') || codes.join() === 'needsSubjects' ? null : made;
  };
  const made = await waitFor(ready, { what: `a plan for ${choices.stream}`, timeoutMs: planWithin, intervalMs: 1000 });
  return { plan: judged(made, cluster.version), run: () => run(conclave, choices, made) };
}

function judged({ obstacles, removes, redelivered, figures }: HandoverPlan, version: string): JudgedPlan {
  const promotes = figures?.kind === 'failOver' || (figures?.kind === 'convert' && figures.way === 'mirror');
  const reason = obstacles.map(({ code }) => code).join();
  return {
    permit: reason === '' ? { kind: 'allowed' } : { kind: 'refused', reason },
    ...(removes && { removes }),
    ...(figures?.kind === 'convert' && figures.keepsIds && { keepsIds: true }),
    ...(redelivered > 0 && { redelivers: true }),
    ...(promotes && !isAtLeast(version, 2, 15) && { mayNeedUpdate: true }),
  };
}

async function run({ page }: OpenConclave, choices: HandoverChoices, { basis, removes }: HandoverPlan) {
  const started = valueOf(await page.call('startHandover', { choices, basis, removes: removes !== undefined }));
  if (!started.ok) return { outcome: { kind: 'aborted', reason: 'planChanged' } as const };
  const watched = page.watch('handovers');
  const rest = async (isAfter: (one: Handover) => boolean = () => true) => {
    const isResting = (one: Handover) =>
      one.id === started.value && !['running', 'takingBack'].includes(one.state) && isAfter(one);
    return (await watched.until((rows) => rows.some(isResting), `the end of ${choices.stream}`, restWithin)).find(
      isResting,
    )!;
  };
  const after = async (control: HandoverControl, stopped: Handover) => {
    await page.call('controlHandover', { id: stopped.id, stream: stopped.stream, control });
    return rest((one) => one !== stopped);
  };
  const first = await rest();
  // A person resumes a handover that has stopped, once.
  const resumed = first.state === 'stopped' ? await after('resume', first) : first;
  // In a second copy the consumers exist only in the run, so a person cannot leave it there.
  const mustReturn = currentLeg(resumed) > 0 && controlsOf(resumed).includes('takeBack');
  const last = mustReturn ? await after('takeBack', resumed) : resumed;
  watched.end();
  return { outcome: outcomeOf(resumed), home: homeOf(last) };
}

function outcomeOf({ state, trouble, steps, step }: Handover): Outcome {
  if (state === 'done') return { kind: 'verified', result: { kind: 'done' }, tookMs: 0 };
  return { kind: 'failed', code: null, description: `stopped at ${steps[step]?.name}: ${JSON.stringify(trouble)}` };
}

/** The stream in which the handover says that the messages are. */
function homeOf(handover: Handover): string {
  const { from, to } = handover.legs[currentLeg(handover)]!;
  const isDeleting = handover.steps[handover.step]?.name === 'delete';
  const isInOld = !isDeleting && ['inOld', 'closed', 'switching', 'promoting'].includes(whereabouts(handover));
  return streamPlace((isInOld ? from : to).stream).name;
}
