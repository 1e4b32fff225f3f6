import { randomInt } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import type { Line } from '#scripts/nats-server/lines.ts';
import { cacheDirectory } from '#scripts/setup/run.ts';
import { createCommands } from '#commands/create-commands.ts';
import { prove } from '#testing/proofs.ts';
import { intruderActs, isHandover } from './case.ts';
import type { Evidence } from './evidence.ts';
import { everyOperationCase, playOperations, type OperationTrial } from './intruded-operations.ts';
import { playRound, type Trial } from './play.ts';
import { dealDamage, dealFailed, dealHandovers, dealIntrusions, dealRounds, type Round } from './rounds.ts';
import { counted, describeBreaches, gapsIn, intrusionIn, resultOf, tableOf } from './tally.ts';

/** `vitest.verify.config.ts` has a project for each line, so that each has a process of its own. */
const line = process.env['CONCLAVE_PLAN_LINE'] as Line;
const seed = Number(process.env['CONCLAVE_PLAN_SEED'] ?? randomInt(2 ** 31));
const only = process.env['CONCLAVE_PLAN_CASE']?.split(',');
const count = Number(process.env['CONCLAVE_PLAN_COUNT'] ?? (only ? 1000 : 120));

// The commands of a round run at once, and each listens to the engine's signal.
setMaxListeners(1000);

function chosen(round: Round): readonly Round[] {
  const cases = round.cases.filter(({ name }) => only?.some((start) => name.startsWith(start)) ?? true);
  return cases.length === 0 ? [] : [round.isShared ? round : { ...round, cases }];
}

/** Everything that the judge saw of the cases that it found wrong. */
function keepEvidence(trials: readonly Trial[]): string {
  const file = `${cacheDirectory}/reports/plans-${line}.json`;
  mkdirSync(`${cacheDirectory}/reports`, { recursive: true });
  writeFileSync(
    file,
    JSON.stringify(trials, (_, value: unknown) => (value instanceof Map ? [...value] : value)),
  );
  return file;
}

test(`plans name what they remove on nats-server ${line}`, { timeout: 1_800_000 }, async () => {
  const title = `${line}, CONCLAVE_PLAN_SEED=${seed}`;
  console.log(title);
  const trials: Trial[] = [];
  const cases: Evidence[] = [];
  const unplayed: string[] = [];
  async function playAll(rounds: Round[]) {
    for (let round = rounds.shift(); round !== undefined; round = rounds.shift()) {
      const about = `the round from ${round.cases[0]!.name} (fault: ${round.fault})`;
      const begun = Date.now();
      const played = await playRound(line, round, createCommands).catch((error: unknown) => {
        unplayed.push(`${about}: ${inspect(error)}`);
        return [];
      });
      console.log(`${line}: ${about} took ${Math.round((Date.now() - begun) / 1000)} s`);
      trials.push(...played);
      cases.push(...played.slice(0, round.isShared ? 1 : undefined).map(({ evidence }) => evidence));
    }
  }
  const dealt = dealRounds(seed, line, count);
  const others = [dealHandovers, dealIntrusions, dealDamage, dealFailed].flatMap((deal) => deal(seed, line, count));
  const [small, large] = [dealt.small.flatMap(chosen), [...dealt.large, ...others].flatMap(chosen)];
  await Promise.all([playAll(small).then(() => playAll(large)), playAll(large), playAll(large)]);

  const wrong = trials.filter(({ verdict }) => verdict.breaches.length > 0);
  const isWrong = (one: Evidence) => wrong.some(({ evidence }) => evidence.plan === one.plan);
  for (const one of cases) {
    const { wish } = one.case;
    if (!isHandover(wish)) prove(line, wish.kind, `${isWrong(one) ? 'wrong: ' : ''}${resultOf(one)}`);
  }
  const report = [
    title,
    tableOf(cases),
    `Other results: ${counted(cases.map(resultOf).filter((result) => !result.startsWith('verified')))}`,
    `Intrusions: ${counted(cases.flatMap(intrusionIn))}`,
    `Losses that were named, or that a kill explains: ${counted(trials.flatMap(({ verdict }) => [...new Set(verdict.excuses)]))}`,
    ...wrong.map(describeBreaches),
    `${wrong.length} wrong; the evidence is in ${keepEvidence(wrong)}`,
  ];
  console.log(report.join('\n'));
  expect.soft(unplayed, 'rounds that could not be played').toEqual([]);
  expect
    .soft(
      wrong.map(({ evidence }) => evidence.case.name),
      `wrong plans on ${title}`,
    )
    .toEqual([]);
  if (!only) expect.soft(gapsIn(cases)).toEqual([]);
});

test.runIf(only?.includes('O') ?? true)(
  `no operation does more than was confirmed on nats-server ${line}`,
  { timeout: 1_800_000 },
  async () => {
    const trials: OperationTrial[] = [];
    for (const act of intruderActs) trials.push(...(await playOperations(line, act, createCommands)));
    console.log(
      `${line}: ${trials.length} operations: ${counted(trials.map(({ act, claim }) => `${act} (${claim})`))}`,
    );
    expect.soft(trials.filter(({ breaches }) => breaches.length > 0)).toEqual([]);
    const done = trials.flatMap(({ title, claim }) => (claim === 'done' ? title : []));
    expect(new Set(done)).toEqual(new Set(everyOperationCase.map(({ title }) => title)));
  },
);
