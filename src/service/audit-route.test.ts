import { expect, it, onTestFinished } from 'vitest';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { auditRoute } from './audit-route.ts';

it('a wall that is revoked before a read-only service has reached its cluster gets its entry then', async () => {
  const clock = fakeClock();
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], now: () => clock.now() });
  const { holder, advance, signIn } = heldSession(cluster, clock);
  onTestFinished(() => holder.stop());
  const at = clock.now();
  const change = { kind: 'wallRevoke', wall: { id: '7', name: 'Hall' } } as const;
  auditRoute(holder, { name: 'Ada', role: 'administrator' }, 'manageWalls', change);
  await advance(5000);
  signIn();
  for (let second = 0; second < 15; second += 1) await advance(1000);
  expect([...holder.view!.rows('audit')!.values()]).toMatchObject([
    {
      at,
      actor: { person: 'Ada' },
      command: { kind: 'wallRevoke', name: 'Hall (7)' },
      end: { outcome: { kind: 'verified' } },
    },
  ]);
});
