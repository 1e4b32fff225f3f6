import '#testing/engine/websocket.ts';
// Loaded now, so that no rehearsal has to wait for the rules to be compiled.
import '#engine/modules/diagnosis/module.ts';
import { it, vi } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { rescueAfter } from '#domain/actions/rules/meta-rescue.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { leaderlessLonger } from '#testing/leaderless.ts';
import { availabilityRehearsals } from './availability.ts';
import { metaRehearsals } from './meta.ts';
import { openConclave } from './operator.ts';
import { fill } from './rehearsal.ts';
import { replicaRehearsals } from './replicas.ts';
import { Stage } from './stage.ts';
import { workRehearsals } from './work.ts';

// A rehearsal mostly waits for elections and for rules.
vi.setConfig({ maxConcurrency: 6 });

/** A rescue does not wait its ten minutes. */
const commands: NonNullable<EngineDeps['commands']> = () =>
  Promise.resolve((deps) => createCommands({ ...deps, model: () => leaderlessLonger(deps.model(), rescueAfter) }));

const rehearsals = [...metaRehearsals, ...replicaRehearsals, ...availabilityRehearsals, ...workRehearsals];

for (const { guide, path, lines, replicas = 3, prepare = fill, play, loses = 0, ...rest } of rehearsals)
  for (const line of lines)
    it.concurrent(`${guide}, ${path}, ${line}`, { timeout: 600_000 }, async ({ expect, onTestFinished }) => {
      const stage = await Stage.start(line, rest.cluster?.(line) ?? {});
      onTestFinished(() => stage.end());
      await prepare(stage);
      const operator = await openConclave(stage, commands);
      onTestFinished(() => operator.page.close());
      await play(stage, operator);
      await operator.seesRecovery();
      const after = await stage.count(replicas);
      expect(after).toBe(stage.published - loses);
      expect(await stage.intact()).toBe(after);
      await rest.confirm?.(stage);
    });
