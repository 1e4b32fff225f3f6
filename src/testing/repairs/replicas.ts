import { expect } from 'vitest';
import { request } from '#scripts/cluster/request.ts';
import { Launcher } from '#testing/findings/launcher.ts';
import { smallBlocks } from '#testing/findings/replica-lab.ts';
import { join } from 'node:path';
import { bothLines, fill, type Rehearsal } from './rehearsal.ts';
import type { Stage } from './stage.ts';

/** Each version has its own way to drop a replica that no server can take over. */
async function dropReplica({ cluster, lab, line }: Stage): Promise<void> {
  await lab.lead('S', 'n1');
  const { clientPort } = cluster.server('n1');
  const { app, admin } = cluster.logins;
  if (line === '2.10') await request(clientPort, app, '$JS.API.STREAM.PEER.REMOVE.S', { peer: 'n3' });
  else await request(clientPort, admin, '$JS.API.SERVER.EVACUATE', { peer: 'n3' });
}

async function fillSmall(stage: Stage): Promise<void> {
  await stage.lab.create('S', 3, null, smallBlocks);
  await stage.publish(80);
  await stage.count(3);
}

export const replicaRehearsals: readonly Rehearsal[] = [
  {
    guide: 'Missing replicas',
    path: 'add a server',
    lines: bothLines,
    prepare: (stage) => fill(stage).then(() => dropReplica(stage)),
    async play({ cluster }, operator) {
      await operator.sees('replicaCountShort');
      await cluster.add('n4');
    },
  },
  {
    guide: 'Missing replicas',
    path: 'rebuild',
    lines: bothLines,
    prepare: (stage) => fill(stage).then(() => dropReplica(stage)),
    play: async (_, operator) => operator.rebuilds(await operator.sees('replicaCountShort')),
  },
  {
    guide: 'Stuck catch-up',
    path: 'fix the server, restart it',
    lines: ['2.15'],
    async play(stage, operator) {
      const { cluster, options } = stage;
      const { binary } = options;
      await cluster.stop('n3');
      // The Raft log is compacted above 8 MiB. It then lacks what n3 needs, so n3 must ask the leader for the messages.
      await stage.publish(160, { padding: 60_000 });
      const launcher = new Launcher(join(cluster.dir, 'launcher'), binary);
      launcher.set('n3', `sed -i 's/^cluster {/& permissions { export: { deny: "$JSC.SYNC.>" } }/' "$config"`);
      options.binary = launcher.binary;
      await cluster.start('n3');
      const finding = await operator.sees('catchUpStuck');
      await operator.presses(finding, 'streamStepDown', { mayKeepLeader: true });
      options.binary = binary;
      await operator.runs(finding, 'restart');
    },
  },
  {
    guide: 'Stuck catch-up',
    path: 'rebuild',
    lines: ['2.10'],
    async prepare(stage) {
      await stage.lab.create('S', 3, null, smallBlocks);
      await stage.lab.lead('S', 'n1');
      await stage.publish(10);
    },
    async play(stage, operator) {
      stage.lab.blockStore('n3', 'S');
      await stage.publish(70);
      await operator.rebuilds(await operator.sees('catchUpStuck'));
    },
  },
  {
    guide: 'Diverged replicas',
    path: 'rebuild from the fullest',
    lines: bothLines,
    async prepare(stage) {
      const { cluster, lab } = stage;
      await fillSmall(stage);
      await cluster.stop('n3');
      lab.loseBlock('n3', 'S');
      await cluster.start('n3');
      await cluster.waitUntilHealthy();
      await lab.lead('S', 'n3');
      expect(await stage.intact()).toBeLessThan(stage.published);
    },
    async play(_, operator) {
      // Whichever of the other two is elected has all messages.
      await operator.presses(await operator.sees('replicasDiffer'), 'streamStepDown');
      await operator.rebuilds(
        await operator.sees('replicasDiffer', ({ values }) => values['leader'] === values['fullest']),
      );
    },
    async confirm(stage) {
      for (const { server } of await stage.replicas()) {
        await stage.lab.lead('S', server);
        expect(await stage.intact(), `the messages on ${server}`).toBe(stage.published);
      }
    },
  },
];
