import { setMaxListeners } from 'node:events';
import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { everyOperationCase, playOperations } from './intruded-operations.ts';

// The operations run at once, and each listens to the engine's signal.
setMaxListeners(1000);

const quick = everyOperationCase.filter(({ isAlone }) => !isAlone);

it.for(['write', 'edit', 'recreate'] as const)(
  'no operation does more than was confirmed after another person’s %s',
  { timeout: 300_000 },
  async (act) => {
    const trials = await playOperations(newestLine, act, createCommands, quick);
    expect(trials.filter(({ breaches }) => breaches.length > 0)).toEqual([]);
    expect(trials.map(({ claim }) => claim)).toEqual(expect.arrayContaining(['done', 'notSent']));
  },
);
