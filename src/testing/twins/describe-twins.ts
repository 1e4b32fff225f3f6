import { setMaxListeners } from 'node:events';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { openConclave, startWorld, type OpenConclave, type PlanWorld } from '#testing/plans/world.ts';
import { scenesOn, type Scene } from './scenes.ts';
import { playTwins, twinsProgram, twinWays, type TwinWay } from './twins.ts';

// The runs go on at once, and each listens to the engine's signal.
setMaxListeners(1000);

/** A test for each chosen scene and way of copying. */
export function describeTwins(
  line: Line,
  seed: number,
  createCommands: CommandFactory,
  isChosen: (scene: Scene, way: TwinWay) => boolean,
): void {
  describe(
    `on ${line} with the seed ${seed}, applications cannot tell a copy from its twin`,
    { timeout: 400_000 },
    () => {
      let world: PlanWorld;
      let conclave: OpenConclave;
      const results = new Map<string, string[]>();
      beforeAll(async () => {
        await twinsProgram.build();
        world = await startWorld(line);
        const nothing = () => Promise.resolve();
        conclave = await openConclave(world, createCommands, { before: nothing, after: nothing });
        await conclave.client();
      }, 600_000);
      afterAll(async () => {
        console.log(
          [...results].map(([result, titles]) => `${result}: ${titles.length} (${titles.join(', ')})`).join('\n'),
        );
        await world.close();
      });

      const cases = twinWays.flatMap((way) => scenesOn(line).map((scene) => ({ way, scene })));
      it.concurrent.for(cases.filter(({ scene, way }) => isChosen(scene, way)))(
        '$way: $scene.title',
        async ({ scene, way }, { expect }) => {
          const result = await playTwins(world, conclave, scene, way, seed);
          results.getOrInsert(`${way}, ${result}`, []).push(scene.title);
          const isPromised = { convert: scene.mustConvert, failOver: scene.title === 'subjects', restore: true }[way];
          // Any other plan may refuse.
          expect(isPromised && isAtLeast(line, 2, 15) ? result : 'same').toBe('same');
        },
      );
    },
  );
}
