import '#testing/engine/websocket.ts';
// Loaded now, so that no rehearsal has to wait for the rules to be compiled.
import '#engine/modules/diagnosis/module.ts';
import { afterAll, it, vi } from 'vitest';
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
const heading = ['Guide', 'Path', 'Version', 'Messages before', 'Messages after', 'Seconds'];
const rows: string[][] = [];

for (const { guide, path, lines, replicas = 3, prepare = fill, play, loses = 0, ...rest } of rehearsals)
  for (const line of lines) {
    const row = [guide, path, line];
    it.concurrent(row.join(', '), { timeout: 600_000 }, async ({ expect, onTestFinished }) => {
      rows.push(row);
      const stage = await Stage.start(line, rest.cluster?.(line) ?? {});
      onTestFinished(() => stage.end());
      row[2] = stage.cluster.version;
      await prepare(stage);
      const operator = await openConclave(stage, commands);
      onTestFinished(() => operator.page.close());
      await play(stage, operator);
      const took = await operator.seesRecovery(rest.recoversWithin);
      const after = await stage.count(replicas);
      expect(after).toBe(stage.published - loses);
      expect(await stage.intact()).toBe(after);
      await rest.confirm?.(stage);
      row.push(...[stage.published, after, Math.round(took / 1000)].map(String));
    });
  }

afterAll(() => {
  const table = [heading, ...rows].map((row) => heading.map((_, column) => row[column] ?? 'failed'));
  const widths = heading.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  console.log(table.map((row) => row.map((cell, column) => cell.padEnd(widths[column]!)).join('  ')).join('\n'));
});
