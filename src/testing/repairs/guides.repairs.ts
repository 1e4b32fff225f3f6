import '../engine/websocket';
// Loaded now, so that no rehearsal has to wait for the rules to be compiled.
import '../../engine/modules/diagnosis/module';
import { afterAll, it, vi } from 'vitest';
import { createCommands } from '../../commands/create-commands';
import { rescueAfter } from '../../domain/actions/rules/meta-rescue';
import type { EngineDeps } from '../../engine/deps';
import { leaderlessLonger } from '../leaderless';
import { availabilityRehearsals } from './availability';
import { metaRehearsals } from './meta';
import { openConclave } from './operator';
import { fill } from './rehearsal';
import { replicaRehearsals } from './replicas';
import { Stage } from './stage';
import { workRehearsals } from './work';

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
