import { err, ok, type Result } from '#lib/result.ts';
import { parseUrl } from '#transport/address.ts';
import { forCluster } from '#service/clusters/labels.ts';
import { commaList } from '#service/comma-list.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { serverAddress } from '#service/nats/server-urls.ts';

/** One address of `--monitor`. Its host may stand for several servers. */
export interface MonitorAddress {
  /** Normalised, with a port and without a final slash. */
  readonly url: string;
  /** Without the brackets of IPv6. */
  readonly host: string;
  readonly port: number;
  /** Host and port. */
  readonly listener: string;
  /** The server's `http_base_path`, or empty. */
  readonly path: string;
  readonly isSecure: boolean;
}

/** The addresses of one cluster. No message quotes a URL, because it may contain a password. */
export function readMonitors(
  flags: ServiceFlags,
  labels: readonly string[],
  own: string | null,
): Result<readonly MonitorAddress[], StartFailure> {
  const addresses = new Map<string, MonitorAddress>();
  for (const { label, value } of (flags.monitor ?? []).map((word) => forCluster(word, labels))) {
    if (label === null && (labels.length > 1 || /^[^:/]*=/.test(value)))
      return err({
        problem: 'A --monitor does not name one of the clusters.',
        next:
          labels.length === 0
            ? 'Leave out LABEL=, or give each cluster a --context LABEL=NAME.'
            : `Write --monitor LABEL=URLS, where LABEL is one of these: ${labels.join(', ')}.`,
      });
    for (const address of commaList(value).map(monitorAddress)) {
      if (address === null)
        return err({
          problem: 'A --monitor is not the address of a monitoring port.',
          next: 'Write --monitor HOST:8222,OTHER:8222, or with http:// or https://, without credentials or a query.',
        });
      if ((label ?? own) === own) addresses.set(address.url, address);
    }
  }
  return ok([...addresses.values()]);
}

/** Whether `--monitor` stands alone. A context that merely happens to be selected may be another cluster's. */
export function isMonitorAlone(flags: ServiceFlags, env: NodeJS.ProcessEnv): boolean {
  const { monitor, context, server, creds, nkey, user } = flags;
  const named = [context, server, creds, nkey, user, flags['token-file'], env['NATS_URL'], env['NATS_CONTEXT']];
  return monitor !== undefined && !named.some(Boolean);
}

/** What counts as `--server`. Without a user that is the first port, which gives the cluster its name and is never dialled. */
export function namingServer(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<string | undefined, StartFailure> {
  if (!isMonitorAlone(flags, env)) return ok(flags.server);
  const addresses = readMonitors(flags, [], null);
  return addresses.ok ? ok(addresses.value[0]?.listener) : addresses;
}

function monitorAddress(text: string): MonitorAddress | null {
  const full = text.includes('://') ? text : `http://${text.replace(/^([^:/]+|\[.*\])(?=\/|$)/, '$1:8222')}`;
  const url = parseUrl(full);
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname) return null;
  // WebSocket has the same default ports.
  const server = serverAddress(url.origin.replace(/^http/, 'ws'));
  if (server === null) return null;
  const { host, port, isSecure } = server;
  const listener = `${url.hostname}:${port}`;
  const path = url.pathname.replace(/(\/(varz|jsz|healthz))?\/*$/, '');
  return { url: `${url.protocol}//${listener}${path}`, host, port, listener, path, isSecure };
}
