// @ts-check
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { launchService } from './process.mjs';

/** @typedef {import('../cluster/accounts.mjs').Login} Login */

/** @typedef {import('../../src/domain/session/installation/streaming-address').StreamingAddress & { login: Login }} ServedStreaming */

/**
 * @typedef {object} ClusterServiceOptions
 * @property {string} folder for the contexts and the state; kept afterwards
 * @property {readonly string[]} urls of the servers
 * @property {Login} login a user of the system account, or an observer
 * @property {readonly Login[]} [accounts] users of accounts
 * @property {readonly ServedStreaming[]} [streaming] NATS Streaming systems
 * @property {string} pages folder of the built pages
 * @property {number} [port] defaults to a free port
 * @property {string} [code] of the address; random by default
 * @property {string} [wallCode] of a provisioned wall; none by default
 * @property {readonly string[]} [args] further arguments
 * @property {string} [program] defaults to the checkout's build
 * @property {Record<string, string>} [env]
 */

/** @typedef {import('./process.mjs').ServiceProcess & { address: string, code: string }} ClusterService */

/**
 * Starts the service for a demo or test cluster, with an `address` that opens in any number of browsers.
 * @param {ClusterServiceOptions} options
 * @returns {Promise<ClusterService>}
 */
export async function serveCluster(options) {
  const { folder, urls, login, accounts = [], pages, port = 0, args = [], program, wallCode } = options;
  const { streaming = [], code = randomBytes(16).toString('hex') } = options;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  /** @param {string} name @param {string} content */
  const file = (name, content) => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  /** @param {Login} login */
  const context = ({ user, password, inboxPrefix }, name = user || 'anonymous', servers = urls) =>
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
