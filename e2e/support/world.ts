import type { Accounts } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { realisticOptions } from '#scripts/demo/realistic.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { pageCredentials } from '#scripts/demo/users.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { servePages } from '#scripts/serve/page-server.ts';
import { demoBuild, productionBuild } from '#scripts/setup/build.ts';
import type { Demo } from './console.ts';
import { clientUrl } from './service.ts';

export type { Cluster };

/** A cluster of real servers with the demo's data, and a console served for it. */
export interface World extends Demo {
  readonly cluster: Cluster;
  /** The console's URL, without a fragment. */
  readonly url: string;
  readonly traffic: Awaited<ReturnType<typeof startTraffic>> | null;
  /** Serves this as `config.json`, with the headers that follow from it. */
  setConfig(config: object): void;
  /** Adds to what the demo's page gets for its code, such as the users of accounts. */
  setDemoExtras(extras: object): void;
  dispose(): Promise<void>;
}

export interface WorldOptions {
  /** The nats-server release line. Defaults to the newest. */
  readonly line?: Line;
  readonly traffic?: boolean;
  readonly fill?: boolean;
  /** One cluster of five servers (the default), two clusters of three with a leaf node, or a hub with two edges. */
  readonly topology?: 'one' | 'super' | 'edge';
  /** The cluster of `npm start -- --realistic`. */
  readonly isRealistic?: boolean;
  /** Server names. Defaults to those of the topology. */
  readonly names?: string[];
  /** Defaults to the demo's accounts, which the demo data and the demo users require. */
  readonly accounts?: Accounts;
  readonly build?: 'demo' | 'production';
  /** Origins that the servers allow. Defaults to the console's own. */
  readonly allowedOrigins?: string[];
  /** `false`: the servers have no WebSocket listener, so only the service can reach them. */
  readonly websocket?: boolean;
  /** Sends each route through its own relay, so that it can be cut. */
  readonly separateRoutes?: boolean;
  /** Enables TLS on the WebSocket listeners; add their `wss:` origins to `wsOrigins`. The demo's clients do not trust it. */
  readonly certificate?: { readonly certFile: string; readonly keyFile: string };
  /** Lines added to the `jetstream` block of every server. */
  readonly jetstream?: string;
  /** Lines added to every server's configuration. */
  readonly extraConfig?: string;
  /** Additional WebSocket origins that the Content Security Policy allows. */
  readonly wsOrigins?: readonly string[];
}

const code = 'code-of-this-test-run';

export async function startWorld(options: WorldOptions = {}): Promise<World> {
  const { path } = await ensureNatsServer({ line: options.line ?? newestLine });
  const started: { cluster: Cluster | null } = { cluster: null };
  let demoExtras: object = {};
  const root = options.build === 'production' ? productionBuild.directory : demoBuild.directory;
  const pages = await servePages({
    root,
    wsOrigins: [],
    demo: {
      code,
      credentials: () => {
        if (started.cluster === null) throw new Error('asked for logins before the cluster was up');
        return { ...pageCredentials(started.cluster), accounts: [], ...demoExtras };
      },
    },
  });
  const cluster = await startCluster({
    binary: path,
    allowedOrigins: options.allowedOrigins ?? [pages.url],
    ...(options.isRealistic && realisticOptions()),
    ...(options.topology === undefined ? {} : { topology: options.topology }),
    ...(options.names === undefined ? {} : { names: options.names }),
    ...(options.accounts === undefined ? {} : { accounts: options.accounts }),
    ...(options.websocket === undefined ? {} : { websocket: options.websocket }),
    ...(options.separateRoutes === undefined ? {} : { separateRoutes: options.separateRoutes }),
    ...(options.certificate === undefined ? {} : { certificate: options.certificate }),
    ...(options.jetstream === undefined ? {} : { jetstream: options.jetstream }),
    ...(options.extraConfig === undefined ? {} : { extraConfig: options.extraConfig }),
  });
  started.cluster = cluster;
  pages.setWsOrigins([...cluster.servers.map((server) => server.wsUrl), ...(options.wsOrigins ?? [])]);
  if (options.fill ?? true) await fillDemo(cluster);
  // With custom accounts or configuration, JetStream may be disabled.
  else if (options.accounts === undefined && options.extraConfig === undefined) await cluster.waitUntilHealthy();
  const traffic = options.traffic ? await startTraffic(cluster) : null;

  return {
    cluster,
    url: pages.url,
    demoUrl: `${pages.url}/#demo=${code}`,
    serviceOptions: (role) => ({
      // The demo's observer may connect only over WebSocket.
      urls: cluster.servers
        .filter(({ kind }) => kind !== 'leaf')
        .map((server) => (role === 'observer' ? server.wsUrl : clientUrl(server))),
      login: cluster.logins[role],
      pages: root,
    }),
    traffic,
    setConfig: pages.setConfig,
    setDemoExtras: (extras) => void (demoExtras = extras),
    dispose: async () => {
      await traffic?.stop();
      await cluster.dispose();
      await pages.close();
    },
  };
}

/** Restarts the servers that an earlier test stopped and waits until all replicas are back. */
export async function heal(cluster: Cluster) {
  for (const { name, state } of cluster.servers) if (state === 'stopped') await cluster.start(name);
  await cluster.waitUntilHealthy(60_000);
}

/** Collects leader election advisories as a system account user, with local timestamps. */
export async function hearAdvisories(cluster: Cluster) {
  const connection = await connectAs(cluster, 'admin');
  const heard: { at: number; subject: string; leader: string }[] = [];
  connection.subscribe('$JS.EVENT.ADVISORY.>', {
    callback: (_error, message) => {
      if (!message.subject.includes('LEADER_ELECTED')) return;
      const { leader } = message.json<{ leader: string }>();
      heard.push({ at: Date.now(), subject: message.subject, leader });
    },
  });
  await connection.flush();
  return { heard, close: () => connection.close() };
}
