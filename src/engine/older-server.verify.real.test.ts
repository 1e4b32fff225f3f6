import '#testing/engine/websocket.ts';
import { rmSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { startTestPage } from '#testing/engine/test-page.ts';

describe('streams created on 2.12 after a downgrade to 2.11', () => {
  const undo: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of undo.splice(0).reverse()) await end();
  });

  it.each([
    ['three servers omit it from their reports', { names: ['n1', 'n2', 'n3'] }, 3],
    ['a standalone server lists it as empty', { topology: 'single' as const }, 1],
  ])('an unsupported stream is shown with the reason: %s', async (_, shape, replicas) => {
    const dir = makeTemporaryFolder();
    undo.push(() => rmSync(dir, { recursive: true, force: true }));
    const passwords = { admin: 'admin', app: 'app', orders: 'orders', observer: 'observer' };
    const start = async (line: '2.12' | '2.11') => {
      const { path: binary } = await ensureNatsServer({ line });
      const cluster = await startCluster({ binary, dir, passwords, ...shape });
      undo.push(() => cluster.dispose());
      await cluster.waitUntilHealthy();
      const [first] = cluster.servers;
      return { cluster, first: first! };
    };
    const newer = await start('2.12');
    for (const config of [{ name: 'KNOWN' }, { name: 'COUNTER', allow_msg_counter: true }])
      await waitFor(
        async () => {
          const asked = { subjects: [`${config.name}.>`], num_replicas: replicas, ...config };
          const subject = `$JS.API.STREAM.CREATE.${config.name}`;
          const reply: unknown = await request(newer.first.clientPort, newer.cluster.logins.app, subject, asked);
          return typeof reply === 'object' && reply !== null && !('error' in reply);
        },
        { what: config.name },
      );
    await newer.cluster.dispose();

    const { cluster, first } = await start('2.11');
    const page = startTestPage();
    undo.push(() => page.close());
    const { user, password } = cluster.logins.admin;
    const login = { urls: [first.wsUrl], credentials: { kind: 'password', user, password } } as const;
    const connected = await page.call('connect', { ...login, inboxPrefix: null, accountPrefix: '{account}.$JS.API' });
    expect(connected).toMatchObject({ ok: true });
    const streams = page.watch('streams');
    // After the restart, the other stream may still be electing its leader.
    await streams.until(
      (rows) => rows.some(({ offline }) => offline !== null) && rows.some(({ health }) => health === 'healthy'),
      'one stream that is not run, and one that is',
      30_000,
    );
    expect(streams.rows().map(({ name, health, offline }) => [name, health, offline])).toEqual(
      expect.arrayContaining([
        ['COUNTER', 'unreachable', 'unsupported - config error: unknown field "allow_msg_counter"'],
        ['KNOWN', 'healthy', null],
      ]),
    );
    // The servers still report themselves as healthy.
    const servers = page.watch('servers');
    await servers.until((rows) => rows.every(({ health }) => health?.ok === true), 'the word of each server');
    const problems = page.watch('incidents');
    await problems.until(
      (rows) => rows.some(({ findings }) => findings.some(({ code }) => code === 'streamOffline')),
      'a finding',
    );
  });
});
