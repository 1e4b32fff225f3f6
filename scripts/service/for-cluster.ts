import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import type { Login } from '#scripts/cluster/accounts.ts';
import { launchService, type ServiceProcess } from './process.ts';

export type ServedStreaming = StreamingAddress & { login: Login };

export interface ClusterServiceOptions {
  /** For the contexts and the state; kept afterwards. */
  folder: string;
  /** Of the servers. */
  urls: readonly string[];
  /** A user of the system account, or an observer. */
  login: Login;
  /** Users of accounts. */
  accounts?: readonly Login[];
  /** NATS Streaming systems. */
  streaming?: readonly ServedStreaming[];
  /** Folder of the built pages. */
  pages: string;
  /** Defaults to a free port. */
  port?: number;
  /** Of the address; random by default. */
  code?: string;
  /** Of a provisioned wall; none by default. */
  wallCode?: string;
  /** Further arguments. */
  args?: readonly string[];
  /** Defaults to the checkout's build. */
  program?: string;
  env?: Record<string, string>;
}

export type ClusterService = ServiceProcess & { address: string; code: string };

/** Starts the service for a demo or test cluster, with an `address` that opens in any number of browsers. */
export async function serveCluster(options: ClusterServiceOptions): Promise<ClusterService> {
  const { folder, urls, login, accounts = [], pages, port = 0, args = [], program, wallCode } = options;
  const { streaming = [], code = randomBytes(16).toString('hex') } = options;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const file = (name: string, content: string) => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  const context = ({ user, password, inboxPrefix }: Login, name = user || 'anonymous', servers = urls) =>
    file(`${name}.json`, JSON.stringify({ url: servers.join(','), user, password, inbox_prefix: inboxPrefix }));
  const service = await launchService(
    [
      ...['--context', context(login)],
      ...accounts.flatMap((account) => ['--account-context', context(account)]),
      ...streaming.flatMap(({ name, clusterId, monitors, ...system }) => [
        ...['--streaming-context', context(system.login, name, system.urls)],
        ...monitors.flatMap((monitor) => ['--streaming-monitor', `${name}=${monitor}`]),
        ...(clusterId === null ? [] : ['--streaming-cluster', `${name}=${clusterId}`]),
      ]),
      ...['--code-file', file('code', code), '--state', join(folder, 'state')],
      ...(wallCode === undefined ? [] : ['--wall-code-file', file('wall-code', wallCode)]),
      ...['--pages', pages, '--port', String(port)],
      ...args,
    ],
    { env: options.env ?? {}, ...(program !== undefined && { program }) },
  );
  return { ...service, code, address: `${service.url}/#code=${code}` };
}
