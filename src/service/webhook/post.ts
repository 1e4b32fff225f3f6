import type { IncomingHttpHeaders } from 'node:http';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { DeliveryFailure } from '#domain/session/installation/webhook-status.ts';
import { outboundRequest } from '#service/http/outbound.ts';
import { errorCode } from '#service/state/files.ts';

/** Until the status of the response (ms). */
export const responseTimeout: DurationMs = 10_000;
/** A receiver's mistake must not silence the webhook for longer (ms). */
const maxRetryAfter: DurationMs = 900_000;

/** `retryAfter`: the pause that the receiver asks for. */
export type FailedPost = DeliveryFailure & { readonly retryAfter?: DurationMs };

/** All parts are secrets. */
export interface Endpoint {
  readonly url: URL;
  readonly authorization: string | null;
  readonly proxy?: URL;
}

/** Sends one request, and follows no redirect. Resolves with `null` for a 2xx response. */
export function post(
  { url, authorization, proxy }: Endpoint,
  { id, body }: { readonly id: string; readonly body: string },
  clock: Clock,
): Promise<FailedPost | null> {
  const headers = {
    'Content-Type': 'application/json',
    'User-Agent': 'Conclave',
    'Idempotency-Key': id,
    ...(authorization !== null && { Authorization: authorization }),
  };
  return new Promise((resolve) => {
    const finished = new AbortController();
    const request = outboundRequest(url, proxy ?? null, { method: 'POST', headers, signal: finished.signal });
    const cancel = clock.after(responseTimeout, () => finish({ kind: 'timeout' }));
    function finish(failure: FailedPost | null): void {
      cancel();
      resolve(failure);
      finished.abort();
    }
    request.on('response', (response) => {
      const { statusCode: status = 0 } = response;
      if (status >= 200 && status < 300) finish(null);
      else if (status >= 300 && status < 400) finish({ kind: 'redirect', status });
      else finish({ kind: 'status', status, ...askedPause(response.headers, clock) });
    });
    // Only the code: the message names the host.
    request.on('error', (error) => finish({ kind: 'network', code: errorCode(error) || 'unknown' }));
    request.end(body);
  });
}

/** `Retry-After` is a number of seconds, or a date by the receiver's clock. */
function askedPause(headers: IncomingHttpHeaders, clock: Clock): Pick<FailedPost, 'retryAfter'> {
  const { 'retry-after': text = '', date = '' } = headers;
  const pause = /^\d+$/.test(text) ? Number(text) * 1000 : Date.parse(text) - (Date.parse(date) || clock.now());
  return pause > 0 ? { retryAfter: Math.min(pause, maxRetryAfter) } : {};
}
