import { vi } from 'vitest';
import type { Accounts, LoginName } from '#scripts/cluster/accounts.ts';
import { startCluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { lines, newestLine } from '#scripts/nats-server/lines.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { workClient } from '#testing/findings/work-client.ts';

/** Periods of minutes, shortened for the whole installation. */
export const thresholds: Thresholds = {
  'growth-window': 60_000,
  'sustained-for': 30_000,
  'no-consumer-after': 30_000,
  'stalled-after': 20_000,
  'unbound-after': 30_000,
  'no-pulls-after': 45_000,
  'paused-after': 45_000,
  'ack-floor-after': 60_000,
  'lost-within': 60_000,
  'failed-within': 60_000,
};

/** Three servers with these accounts. The system user gets the advisories only of those in `heard`. */
export async function startStage(
  names: readonly string[],
  { heard = [], ...options }: Partial<ClusterOptions> & { heard?: readonly string[] },
) {
  const wanted = process.env['CONCLAVE_WORKLOAD_LINE'] ?? newestLine;
  const line = lines.find((one) => one.line === wanted)?.line;
  if (line === undefined) throw new Error(`CONCLAVE_WORKLOAD_LINE: there is no release line ${wanted}`);
  const password = crypto.randomUUID();
  const users = (user: string) => `users: [ { user: ${user}, password: "${password}" } ]`;
  const subject = '$JS.EVENT.ADVISORY.CONSUMER.>';
  const imports = heard.map((name) => `{ stream: { account: ${name}, subject: "${subject}" }, prefix: ${name} }`);
  const blocks = names.map(
    (name) => `${name} { jetstream: enabled, ${users(name)}, exports: [ { stream: "${subject}" } ] }`,
  );
  const text = `accounts {\n"$SYS" { ${users('admin')}, imports: [ ${imports.join()} ] }\n${blocks.join('\n')}\n}`;
  const logins = Object.fromEntries(names.map((user) => [user, { user, password }]));
  const accounts = { text, logins: { ...logins, admin: { user: 'admin', password } } } as Accounts;
  const { path: binary } = await ensureNatsServer({ line });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], accounts, ...options });
  await cluster.waitUntilHealthy();

  async function clientOf(account: string) {
    const app = await workClient(cluster, 1, account as LoginName);
    // After a start, a reply can get lost until the account's own route is up.
    await vi.waitFor(() => app.connection.request('$JS.API.STREAM.NAMES'), 30_000);
    return app;
  }

  // On 2.10, a healthy server takes no replica until the meta leader has its first statistics.
  const app = await clientOf(names[0]!);
  await vi.waitFor(() => app.stream('READY', { num_replicas: cluster.servers.length }), {
    timeout: 45_000,
    interval: 500,
  });
  await app.api('STREAM.DELETE.READY');
  await app.close();
  return { cluster, clientOf, credentialsOf: (user: string) => ({ kind: 'password', user, password }) as const };
}
