import { expect } from 'vitest';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import { serverName } from '#domain/base/ids.ts';
import { bothLines, each, fill, hasLost, type Rehearsal } from './rehearsal.ts';
import type { Stage } from './stage.ts';

interface Jsz {
  readonly meta_cluster: { readonly leader?: string };
}

const lost = ['n2', 'n3'];

const canRescue = ({ values: { version } }: Finding) => typeof version === 'string' && version.startsWith('2.15.');

const hasMetaSize =
  (size: number) =>
  async ({ cluster }: Stage) => {
    const jsz: unknown = await cluster.monitor(await cluster.waitForMetaLeader(), '/jsz');
    expect(jsz).toMatchObject({ meta_cluster: { cluster_size: size } });
  };

interface MetaJsz {
  readonly meta_cluster?: { readonly leader?: string; readonly replicas?: readonly { readonly name: string }[] };
}

/** `n4` is removed from the meta group while it runs, and is then restarted. */
async function removeAndRestart(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const remove = async () => {
    const { clientPort } = cluster.server('n1');
    const reply = (await request(clientPort, cluster.logins.admin, '$JS.API.SERVER.REMOVE', { peer: 'n4' })) as object;
    return 'success' in reply;
  };
  await waitFor(remove, { what: 'the removal of n4', intervalMs: 500 });
  await cluster.restart('n4');
  // Its start can set off an election, after which the new leader may list it again. There is nothing to repair then.
  const metaOf = async (name: string) => ((await cluster.monitor(name, '/jsz')) as MetaJsz).meta_cluster;
  const leader = await waitFor(async () => (await metaOf('n4'))?.leader, { what: 'that n4 knows the meta leader' });
  if ((await metaOf(leader))?.replicas?.some(({ name }) => name === 'n4')) await removeAndRestart(stage);
}

/** Also starts `n4` without JetStream, so that `n1` has a route. */
async function upgradeSurvivor({ cluster, options }: Stage): Promise<void> {
  options.binary = (await ensureNatsServer({ line: '2.15' })).path;
  await cluster.restart('n1');
  options.jetstream = 'enabled: false';
  await cluster.launchNew('n4');
}

async function fillAndAddServer(stage: Stage): Promise<void> {
  await fill(stage);
  await stage.cluster.add('n4');
}

export const metaRehearsals: readonly Rehearsal[] = [
  {
    guide: 'Meta quorum lost',
    path: 'start the servers',
    lines: ['2.15'],
    async play({ cluster }, operator) {
      await each(lost, (name) => cluster.kill(name));
      await operator.runs(await operator.sees('metaNoQuorum', hasLost(2)), 'start');
    },
  },
  {
    guide: 'Meta quorum lost',
    path: 'last resort: rescue',
    lines: ['2.15', '2.12'],
    async play(stage, operator) {
      const { cluster, options, line } = stage;
      await each(lost, (name) => cluster.kill(name));
      await operator.sees('metaNoQuorum');
      if (line !== '2.15') await upgradeSurvivor(stage);
      // A server refuses the rescue for the few seconds in which it still knows a leader.
      const hasNoLeader = async () => !((await cluster.monitor('n1', '/jsz')) as Jsz).meta_cluster.leader;
      await waitFor(hasNoLeader, { what: 'n1 knows no leader', intervalMs: 500, timeoutMs: 60_000 });
      await operator.presses(await operator.sees('metaNoQuorum', canRescue), 'metaRescue');
      await operator.presses(await operator.sees('metaRescue', hasLost(2)), 'serverRemove');
      options.jetstream = '';
      await (line === '2.15' ? cluster.add('n4') : cluster.restart('n4'));
      await cluster.add('n5');
    },
    confirm: hasMetaSize(3),
  },
  {
    guide: 'Meta quorum lost',
    path: 'last resort: empty disks',
    lines: ['2.11', '2.10'],
    async play(stage, operator) {
      const { cluster } = stage;
      await each(lost, (name) => cluster.kill(name));
      await operator.sees('metaNoQuorum');
      for (const [started, name] of lost.entries()) {
        cluster.wipe(name);
        await cluster.start(name);
        await cluster.waitForMetaLeader(60_000);
        await stage.count(started + 2);
      }
    },
  },
  {
    guide: 'Unknown peer',
    path: 'remove it by its ID',
    lines: bothLines,
    async prepare(stage) {
      const { cluster } = stage;
      await fillAndAddServer(stage);
      await cluster.kill('n4');
      // Servers that start now never learn its name.
      await each(['n1', ...lost], (name) => cluster.stop(name));
      await each(['n1', ...lost], (name) => cluster.start(name));
      await cluster.waitForMetaLeader(60_000);
    },
    async play(_, operator) {
      const finding = await operator.sees('metaPeerGone');
      expect(finding.values).toMatchObject({ servers: [], peerIds: [peerIdOf(serverName('n4'))] });
      await operator.presses(finding, 'serverRemove');
    },
    confirm: hasMetaSize(3),
  },
  {
    guide: 'Partial mesh',
    path: 'restore the route',
    lines: ['2.15'],
    cluster: () => ({ separateRoutes: true }),
    async play(stage, operator) {
      await stage.lab.lead('S', 'n1');
      stage.cluster.cutRoute('n2', 'n3');
      await operator.sees('routeMissing');
      await stage.publish(50);
      stage.cluster.joinRoute('n2', 'n3');
    },
  },
  {
    guide: 'Removed server still runs',
    path: 'stop it',
    lines: ['2.15'],
    prepare: fillAndAddServer,
    async play(stage, operator) {
      await removeAndRestart(stage);
      await operator.runs(await operator.sees('metaNotPeer'), 'stop');
    },
    confirm: hasMetaSize(3),
  },
  {
    guide: 'Removed server still runs',
    path: 'add it under a new name',
    lines: ['2.10'],
    prepare: fillAndAddServer,
    async play(stage, operator) {
      await removeAndRestart(stage);
      await operator.runs(await operator.sees('metaNotPeer'), 'stop');
      await stage.cluster.add('n5');
    },
    confirm: hasMetaSize(4),
  },
];
