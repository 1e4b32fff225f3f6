import { setMaxListeners } from 'node:events';
import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { playRound } from './play.ts';
import { dealSample, type Round } from './rounds.ts';
import { describeBreaches, gapsIn } from './tally.ts';

// The commands of a round run at once, and each listens to the engine's signal.
setMaxListeners(1000);

async function expectTruePlans(round: Round) {
  const trials = await playRound(newestLine, round, createCommands);
  expect(trials.filter(({ verdict }) => verdict.breaches.length > 0).map(describeBreaches)).toEqual([]);
  expect(gapsIn(trials.map(({ evidence }) => evidence))).toEqual([]);
}

const { restores, ...others } = dealSample(newestLine);

// Restores wait until the servers have been up for 45 s, so the other rounds run meanwhile.
it.concurrent('restores lose nothing', { timeout: 300_000 }, () => expectTruePlans(restores));

it.concurrent('plans name what they remove', { timeout: 600_000 }, async () => {
  for (const round of Object.values(others)) await expectTruePlans(round);
});
