import { describe, expect, it } from 'vitest';
import { err, ok } from '#lib/result.ts';
import { accountId, domainName, serverName, streamKey, streamName, type ServerName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { Command, Outcome, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { runSteps, type SequencePort, type SequenceStepState, type StopReason } from './run-steps.ts';

const n1 = serverName('n1');
const command = { kind: 'metaStepDown', domain: domainName(''), preferred: null } as const;
const steps = [1, 2, 3].map(() => ({ command, from: n1 }));
const verified: Outcome = { kind: 'verified', result: { kind: 'leads', leader: serverName('n2') }, tookMs: 5 };

function planOf(leader: ServerName | null, permit: Plan['permit'] = { kind: 'allowed' }): Plan {
  const effect = { kind: 'leaderChanges', candidates: [] } as const;
  return {
    command,
    permit,
    basis: { leader, members: [] },
    effect,
    request: null,
    cli: '',
    madeAt: localMs(0),
  };
}

async function statesOf(
  change: Partial<SequencePort>,
): Promise<{ states: readonly SequenceStepState[]; runs: number }> {
  const states: SequenceStepState[] = [];
  let runs = 0;
  const port: SequencePort = {
    plan: () => Promise.resolve(ok(planOf(n1))),
    run: () => Promise.resolve(ok(verified)),
    pause: () => Promise.resolve(),
    alarm: () => null,
    ...change,
  };
  const counting = {
    ...port,
    run: (plan: Plan, index: number) => {
      runs += 1;
      return port.run(plan, index);
    },
  };
  await runSteps(steps, counting, (index, state) => void (states[index] = state));
  return { states, runs };
}

const stop = (why: StopReason): SequenceStepState => ({ kind: 'stopped', why });

describe('a sequence of commands', () => {
  it('runs the steps in order', async () => {
    const done = { kind: 'verified', leader: 'n2' };
    expect(await statesOf({})).toEqual({ states: [done, done, done], runs: 3 });
  });

  it('names the server whose outage has left a step unverified', async () => {
    const copying = { kind: 'notVerified', reason: 'running' } as const;
    const outage = { kind: 'silent', server: n1 } as const;
    const alarms = [null, outage];
    const ran = await statesOf({ run: () => Promise.resolve(ok(copying)), alarm: () => alarms.shift() ?? null });
    expect(ran).toEqual({ states: [stop(copying), stop(outage)], runs: 1 });
  });

  it('stops at the first step that is unverified, failed or not sent', async () => {
    const ends: readonly (readonly [Outcome, StopReason])[] = [
      [
        { kind: 'notVerified', reason: 'leaderless' },
        { kind: 'notVerified', reason: 'leaderless' },
      ],
      [
        { kind: 'failed', code: 1, description: 'no' },
        { kind: 'failed', description: 'no' },
      ],
      [
        { kind: 'aborted', reason: 'planChanged' },
        { kind: 'refused', reason: 'planChanged' },
      ],
    ];
    for (const [outcome, why] of ends)
      expect(await statesOf({ run: () => Promise.resolve(ok(outcome)) })).toEqual({ states: [stop(why)], runs: 1 });
  });

  it('waits out a refusal caused by one slow poll', async () => {
    let looks = 0;
    const slow = planOf(n1, { kind: 'refused', reason: 'noSpareVote' });
    const plan = () => Promise.resolve(ok(++looks < 4 ? slow : planOf(n1)));
    const { states, runs } = await statesOf({ plan });
    expect([states.map(({ kind }) => kind), runs, looks]).toEqual([['verified', 'verified', 'verified'], 3, 6]);
  });

  it('stops at a step that is not permitted, without sending it', async () => {
    const plan = planOf(n1, { kind: 'refused', reason: 'noSpareVote' });
    expect(await statesOf({ plan: () => Promise.resolve(ok(plan)) })).toEqual({
      states: [stop({ kind: 'refused', reason: 'noSpareVote' })],
      runs: 0,
    });
  });

  it('passes over a group whose replicas stay out of sync', async () => {
    let looks = 0;
    const behind = planOf(n1, { kind: 'refused', reason: 'othersIncomplete' });
    const { states, runs } = await statesOf({ plan: () => Promise.resolve(ok(++looks <= 20 ? behind : planOf(n1))) });
    expect([states.map(({ kind }) => kind), runs]).toEqual([['stopped', 'verified', 'verified'], 2]);
  });

  it('stops before the next step when an alarm is raised', async () => {
    let asked = 0;
    const unresponsive: StopReason = { kind: 'silent', server: serverName('n4') };
    const { states, runs } = await statesOf({ alarm: () => ((asked += 1) > 1 ? unresponsive : null) });
    expect(states).toEqual([{ kind: 'verified', leader: 'n2' }, stop(unresponsive)]);
    expect(runs).toBe(1);
  });

  it('skips a step whose leader has already changed', async () => {
    const moved = ok(planOf(serverName('n3'), { kind: 'refused', reason: 'preferredUnfit' }));
    expect(await statesOf({ plan: () => Promise.resolve(moved) })).toEqual({
      states: [{ kind: 'skipped' }, { kind: 'skipped' }, { kind: 'skipped' }],
      runs: 0,
    });
  });

  it('says that nothing was sent if the service refuses a step', async () => {
    const error = { code: 'forbidden', role: 'operator' } as const;
    const run = () => Promise.resolve(err(error));
    expect(await statesOf({ run })).toEqual({ states: [stop({ kind: 'notSent', error })], runs: 1 });
  });

  it('waits out the rate limit of the service, unless it is stopped meanwhile', async () => {
    let pauses = 0;
    const limited: Partial<SequencePort> = {
      run: () => Promise.resolve(pauses < 8 ? err({ code: 'tooMany' }) : ok(verified)),
      pause: () => Promise.resolve(void (pauses += 1)),
    };
    const { states, runs } = await statesOf(limited);
    expect([states.map(({ kind }) => kind), runs]).toEqual([['verified', 'verified', 'verified'], 5]);
    pauses = 0;
    const alarm = () => (pauses > 0 ? ({ kind: 'called' } as const) : null);
    expect(await statesOf({ ...limited, alarm })).toEqual({ states: [stop({ kind: 'called' })], runs: 1 });
  });
});

describe('steps that may run four at a time', () => {
  const streams = Array.from({ length: 10 }, (_, at) =>
    streamKey(domainName(''), accountId('APP'), streamName(`S${at}`)),
  );
  const stepDowns = streams.map((stream): Command => ({ kind: 'streamStepDown', stream, preferred: null }));

  /** `together`: the steps that were under way at the same time. */
  async function run(commands: readonly Command[], change: Partial<SequencePort> = {}, failing = -1) {
    const together: number[][] = [];
    const states: string[] = [];
    let underWay = 0;
    const port: SequencePort = {
      plan: () => Promise.resolve(ok(planOf(n1))),
      async run(_, index) {
        if (underWay++ === 0) together.push([]);
        together.at(-1)!.push(index);
        await new Promise((resolve) => setImmediate(resolve));
        underWay -= 1;
        return ok(index === failing ? { kind: 'notVerified', reason: 'leaderless' } : verified);
      },
      pause: () => Promise.resolve(),
      alarm: () => null,
      ...change,
    };
    const all = commands.map((one) => ({ command: one, from: n1 }));
    const isComplete = await runSteps(all, port, (index, { kind }) => void (states[index] = kind), 4);
    return { together, states, isComplete };
  }
  const refusing = (at: number, reason: RefusalReason): Partial<SequencePort> => ({
    plan: (asked) => Promise.resolve(ok(planOf(n1, asked === stepDowns[at] ? { kind: 'refused', reason } : undefined))),
  });

  it('follow one that was verified alone, and never run with another kind', async () => {
    const { together, isComplete } = await run([...stepDowns.slice(0, 7), command, command]);
    expect([together, isComplete]).toEqual([[[0], [1, 2, 3, 4], [5, 6], [7], [8]], true]);
  });

  it('run one by one if they need the meta leader', async () => {
    const { together } = await run(streams.slice(0, 3).map((stream) => ({ kind: 'streamDelete', stream })));
    expect(together).toEqual([[0], [1], [2]]);
  });

  it('all end after one of them has gone wrong, and no other begins', async () => {
    expect(await run(stepDowns, {}, 2)).toEqual({
      together: [[0], [1, 2, 3, 4]],
      states: ['verified', 'verified', 'stopped', 'verified', 'verified'],
      isComplete: false,
    });
  });

  it('do not overtake one that is refused', async () => {
    expect((await run(stepDowns, refusing(3, 'noSpareVote'))).together).toEqual([[0], [1, 2]]);
    const passedOver = await run(stepDowns, refusing(3, 'preferredUnfit'));
    expect([passedOver.together, passedOver.isComplete]).toEqual([[[0], [1, 2], [4], [5, 6, 7, 8], [9]], false]);
  });

  it('do not begin after an alarm that was raised while they were planned', async () => {
    let plans = 0;
    const plan = () => Promise.resolve(ok(planOf(n1))).finally(() => (plans += 1));
    const ran = await run(stepDowns, { plan, alarm: () => (plans > 1 ? { kind: 'called' } : null) });
    expect(ran).toMatchObject({ together: [[0]], states: ['verified', 'stopped'] });
  });
});

describe('a run of confirmed plans', () => {
  const basis = { leader: n1, members: [n1], asked: 'created at 1' };
  const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));

  async function runOn(confirmed: Command, now: Partial<Plan['basis']>) {
    let state: SequenceStepState | undefined;
    let runs = 0;
    const port: SequencePort = {
      plan: () => Promise.resolve(ok({ ...planOf(n1), command: confirmed, basis: { ...basis, ...now } })),
      run: () => Promise.resolve(ok(verified)).finally(() => (runs += 1)),
      pause: () => Promise.resolve(),
      alarm: () => null,
    };
    await runSteps([{ command: confirmed, basis }], port, (_, next) => void (state = next));
    return { state, runs };
  }

  it.each([{ asked: 'created at 2' }, { members: [serverName('n2')] }])('sends nothing after %o', async (now) => {
    expect(await runOn({ kind: 'streamDelete', stream }, now)).toEqual({
      state: stop({ kind: 'refused', reason: 'planChanged' }),
      runs: 0,
    });
  });

  it('continues after an election, which makes only a step-down unnecessary', async () => {
    const now = { leader: serverName('n2') };
    expect(await runOn({ kind: 'streamDelete', stream }, now)).toMatchObject({ state: { kind: 'verified' }, runs: 1 });
    expect(await runOn({ kind: 'streamStepDown', stream, preferred: null }, now)).toEqual({
      state: { kind: 'skipped' },
      runs: 0,
    });
  });
});

it('a step is run with the removal that was confirmed, and not with that of its new plan', async () => {
  const removes = { atLeast: 3, atMost: 3 };
  const fresh = { ...planOf(n1), removes: { atLeast: 5, atMost: 5 } };
  const run: Plan[] = [];
  const port: SequencePort = {
    plan: () => Promise.resolve(ok(fresh)),
    run: (plan) => (run.push(plan), Promise.resolve(ok(verified))),
    pause: () => Promise.resolve(),
    alarm: () => null,
  };
  await runSteps([{ ...planOf(n1), removes }, planOf(n1)], port, () => undefined);
  expect(run.map((plan) => plan.removes)).toEqual([removes, undefined]);
});
