import { expect } from 'vitest';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { backUp } from './backup.ts';
import { bothLines, each, fill, hasLost, type Rehearsal } from './rehearsal.ts';
import type { Operator } from './operator.ts';
import type { Stage } from './stage.ts';

const five = () => ({ names: ['n1', 'n2', 'n3', 'n4', 'n5'] });

/** Kills two of the stream's three servers. */
async function loseQuorum(stage: Stage, operator: Operator): Promise<Finding> {
  const holders = (await stage.replicas()).map(({ server }) => server);
  const lost = holders.filter((name) => name !== 'n1').slice(0, 2);
  await each(lost, (name) => stage.cluster.kill(name));
  return operator.sees('streamNoQuorum', hasLost(2));
}

/** The only replica is on `n3`, and may go to any server. */
async function fillOnOneServer(stage: Stage): Promise<void> {
  await fill(stage, 1, 'n3');
  await stage.lab.update('S', { placement: null });
}

const single = { replicas: 1, cluster: () => ({ tags: { n3: ['n3'] } }), prepare: fillOnOneServer };

export const availabilityRehearsals: readonly Rehearsal[] = [
  {
    guide: 'Leaderless stream',
    path: 'restore the route',
    lines: ['2.15'],
    replicas: 2,
    cluster: () => ({ separateRoutes: true, tags: { n2: ['pair'], n3: ['pair'] } }),
    prepare: (stage) => fill(stage, 2, 'pair'),
    async play({ cluster }, operator) {
      cluster.cutRoute('n2', 'n3');
      await operator.sees('streamLeaderless');
      cluster.joinRoute('n2', 'n3');
    },
  },
  {
    guide: 'Quorum lost, one survivor',
    path: 'start the servers',
    lines: ['2.15'],
    cluster: five,
    async play(stage, operator) {
      await operator.runs(await loseQuorum(stage, operator), 'start');
    },
  },
  {
    guide: 'Quorum lost, one survivor',
    path: 'last resort: remove the servers',
    lines: bothLines,
    cluster: five,
    async play(stage, operator) {
      await operator.presses(await loseQuorum(stage, operator), 'serverRemove');
    },
  },
  {
    guide: 'R1 stream on a dead server',
    path: 'start the server',
    lines: ['2.15'],
    ...single,
    async play({ cluster }, operator) {
      await cluster.kill('n3');
      await operator.runs(await operator.sees('streamUnreachable'), 'start');
    },
  },
  {
    guide: 'R1 stream on a dead server',
    path: 'last resort: restore a backup',
    lines: bothLines,
    ...single,
    loses: 50,
    async play(stage, operator) {
      const restore = await backUp(stage, operator);
      await stage.publish(50);
      await stage.cluster.kill('n3');
      await operator.presses(await operator.sees('streamUnreachable'), 'serverRemove');
      expect(await stage.count(1), 'the stream is created again, empty').toBe(0);
      await operator.seesStream(({ state }) => state?.messages === 0, 'the empty stream');
      await operator.performs({ kind: 'streamDelete', stream: operator.stream });
      await restore();
    },
  },
];
