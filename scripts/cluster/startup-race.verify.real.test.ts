import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { startCluster } from './cluster.ts';
import { hasStartupRace } from './startup-race.ts';

test('only 2.10.23 and later patches of 2.10 have the race', () => {
  const versions = ['2.9.25', '2.10.22', '2.10.23', '2.10.29', '2.11.0', '2.15.23'];
  expect(versions.filter(hasStartupRace)).toEqual(['2.10.23', '2.10.29']);
});

test('a restarted server that the meta leader does not see is started again', async ({ skip }) => {
  const { path, version } = await ensureNatsServer({ line: '2.10' });
  skip(!hasStartupRace(version));
  const folder = mkdtempSync(join(tmpdir(), 'conclave-program-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The race cannot be triggered on demand. The leader does not see a server that has another cluster name either.
  const [program, isolate] = [join(folder, 'nats-server'), join(folder, 'isolate')];
  const script = [
    '#!/bin/sh',
    `if rm '${isolate}' 2>/dev/null; then exec '${path}' "$@" --cluster_name elsewhere; fi`,
    `exec '${path}' "$@"`,
  ];
  writeFileSync(program, script.join('\n'), { mode: 0o700 });
  const cluster = await startCluster({ binary: program, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const leader = await cluster.waitForMetaLeader();
  const follower = leader === 'n1' ? 'n2' : 'n1';

  await cluster.kill(follower);
  writeFileSync(isolate, '');
  await cluster.start(follower);

  expect(existsSync(isolate)).toBe(false);
  expect(await cluster.monitor(follower, '/varz')).toHaveProperty('cluster.name', cluster.clusterName);
}, 120_000);
