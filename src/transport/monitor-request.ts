import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { MonitorFailure } from '#domain/streaming/system/system.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { checkUrl, dialEnvironment, parseUrl } from './address.ts';
import { onAbort } from './listeners.ts';
import { watchPolicy } from './policy-watch.ts';
import type { LinkProblem } from './transport.ts';
import { readUpTo } from './unpack.ts';

export interface MonitorRequestOptions {
  readonly deadlineMs: DurationMs;
  readonly maxBytes: number;
  readonly signal: AbortSignal;
}

/** `null`: status 404. */
export type MonitorResponse = Result<Uint8Array | null, MonitorFailure>;

/** Returns the origin. A path, a query or credentials are refused, and never repeated in the problem. */
export function checkMonitorOrigin(text: string): Result<string, LinkProblem> {
  const url = parseUrl(text.trim());
  const isHttp = url?.protocol === 'http:' || url?.protocol === 'https:';
  if (isHttp && url.href === `${url.origin}/`) return ok(url.origin);
  return err({ code: 'invalidUrl', url: isHttp ? url.origin : null, detail: 'not the origin of a monitoring port' });
}

/** A GET without cookies that follows no redirect, so it reaches only the origin that was named. */
export async function requestMonitor(
  origin: string,
  path: string,
  clock: Clock,
  { deadlineMs, maxBytes, signal }: MonitorRequestOptions,
): Promise<MonitorResponse> {
  const asSocket = checkUrl(origin.replace(/^http/, 'ws'), dialEnvironment());
  if (!asSocket.ok) return err(asSocket.error.code === 'mixedContent' ? 'blocked' : 'unreachable');
  const ended = new AbortController();
  const end = () => ended.abort();
  const cancel = clock.after(deadlineMs, end);
  const forgetAbort = onAbort(signal, end);
  const policy = watchPolicy(origin);
  try {
    const response = await fetch(origin + path, {
      redirect: 'manual',
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      signal: ended.signal,
    });
    if (response.status === 404) return ok(null);
    const body = response.status === 200 && response.body ? await readUpTo(response.body, maxBytes) : null;
    return body === null ? err('notStreaming') : ok(body);
  } catch {
    if (ended.signal.aborted) return err('silent');
    // The browser reports a violation of its policy after the request has failed.
    await sleep(clock, 20);
    return err(policy.blocked ? 'blocked' : 'unreachable');
  } finally {
    cancel();
    policy.stop();
    forgetAbort();
    end();
  }
}
