import { request as httpRequest, type ClientRequest } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { isIP } from 'node:net';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { err, ok, type Result } from '#lib/result.ts';
import { isLoopback, readProxies } from '#service/access/addresses.ts';
import type { StartFailure } from '#service/failure.ts';

/** By `HTTPS_PROXY` and `NO_PROXY`, as curl reads them. `null`: the URL is reached directly. */
export function proxyFor(url: URL, env: NodeJS.ProcessEnv): Result<URL | null, StartFailure> {
  const given = (env['HTTPS_PROXY'] || env['https_proxy'] || '').trim();
  const exceptions = (env['NO_PROXY'] || env['no_proxy'] || '').toLowerCase().match(/[^\s,]+/g) ?? [];
  const isExcepted = isLoopback(url.hostname) || exceptions.some((entry) => matches(entry, url));
  if (given === '' || url.protocol !== 'https:' || isExcepted) return ok(null);
  const proxy = httpUrl(given.includes('://') ? given : `http://${given}`);
  if (proxy !== null) return ok(proxy);
  // Not quoted, because it may have a password.
  return err({
    problem: 'HTTPS_PROXY is not an http:// or https:// address.',
    next: 'Correct it, or unset it for Conclave.',
  });
}

function matches(entry: string, { hostname, port }: URL): boolean {
  const name = entry.replace(new RegExp(`:${port || '443'}$`), '').replace(/^\*?\./, '');
  if (name === '*' || name === hostname) return true;
  const address = hostname.replace(/^\[(.*)\]$/, '$1');
  if (isIP(address) === 0) return hostname.endsWith(`.${name}`);
  const range = readProxies([name]);
  return range.ok && range.value.check(address, isIP(address) === 4 ? 'ipv4' : 'ipv6');
}

/** Opens a request on a connection of its own, which `signal` ends. */
export function outboundRequest(
  url: URL,
  proxy: URL | null,
  options: RequestOptions & { readonly signal: AbortSignal },
): ClientRequest {
  const agent = proxy !== null && new HttpsProxyAgent(proxy, { signal: options.signal });
  return (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, { ...options, agent });
}

export function httpUrl(text: string): URL | null {
  try {
    const url = new URL(text);
    // Node decodes these for each request, and throws if it cannot.
    decodeURIComponent(`${url.username}:${url.password}`);
    return /^https?:$/.test(url.protocol) && !/\s/.test(text) ? url : null;
  } catch {
    return null;
  }
}
