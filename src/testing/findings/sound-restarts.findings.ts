import { test } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { watchFindings } from './prove.ts';

/** Streams whose state a server does not simply read back from its messages. */
const configs = {
  PLAIN: {},
  UPDATED: { max_msgs: 3 },
  PURGED: {},
  LAST_DELETED: {},
  EXPIRING: { max_age: 2e9 },
  LATEST: { max_msgs_per_subject: 1 },
  QUEUE: { retention: 'workqueue' },
  UNWANTED: { retention: 'interest' },
  MEMORY: { storage: 'memory', num_replicas: 1 },
};

describeLines('2.10', '2.9')('on %s, a restart that keeps the disks', (line) => {
  test.concurrent.for([1, 3])(
    'of %i servers loses nothing',
    { timeout: 240_000 },
    async (size, { expect, onTestFinished }) => {
      const names = size === 1 ? ['hub'] : ['n1', 'n2', 'n3'];
      const { path: binary } = await ensureNatsServer({ line });
      const cluster = await startCluster({ binary, names, topology: size === 1 ? 'single' : 'one' });
      onTestFinished(() => cluster.dispose());
      const send = (subject: string, body: object = {}) =>
        waitFor(
          async () =>
            !(
              'error' in ((await request(cluster.servers[0]!.clientPort, cluster.logins.app, subject, body)) as object)
            ),
          { what: subject },
        );
      const api = (what: string, name: string, config: object) =>
        send(`$JS.API.STREAM.${what}.${name}`, { name, num_replicas: size, ...config });
      const publish = async (...streams: string[]) => {
        for (const name of streams) for (let n = 0; n < 5; n += 1) await send(name);
      };
      for (const [name, config] of Object.entries(configs)) await api('CREATE', name, config);
      await api('CREATE', 'MIRROR', { mirror: { name: 'LAST_DELETED' } });
      await publish(...Object.keys(configs));
      await send('$JS.API.STREAM.PURGE.PURGED');
      await send('$JS.API.STREAM.MSG.DELETE.LAST_DELETED', { seq: 5 });

      const { page } = await watchFindings(cluster, {}, { isLabelled: true });
      onTestFinished(() => page.close());
      const [streams, losses, row] = [page.watch('streams'), page.watch('losses'), page.watch('cluster')];
      await streams.until((rows) => rows.filter(({ config }) => config !== null).length === 10, 'the settings', 90_000);
      const [{ store } = { store: null }] = await row.until(([one]) => one?.problems != null, 'the stored state');
      for (const end of ['stop', 'kill'] as const) {
        await api('UPDATE', 'UPDATED', { max_msgs: 3, description: end });
        await Promise.all(names.map((name) => cluster[end](name)));
        await Promise.all(names.map((name) => cluster.start(name)));
        await publish('UPDATED', 'EXPIRING', 'LATEST');
        const settled = Date.now() + 20_000;
        await streams.until(
          (rows) => rows.every(({ name, asOf }) => name === 'MEMORY' || (asOf ?? 0) > settled),
          'later reports',
          90_000,
        );
        expect(
          losses.rows().map(({ code, held }) => ({
            end,
            code,
            held,
            now: streams.rows().find(({ name }) => name === held.name)?.state,
          })),
        ).toEqual([]);
        expect(row.rows()[0]?.store).toBe(store);
      }
    },
  );
});
