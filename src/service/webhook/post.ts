import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';
import type { DeliveryFailure } from '../../domain/session/installation/webhook-status';
import { errorCode } from '../nats/small-file';

/** Until the status of the response (ms). */
export const responseTimeout: DurationMs = 10_000;

/** Both parts are secrets. */
export interface Endpoint {
  readonly url: URL;
  readonly authorization: string | null;
}

/** Sends one request, and follows no redirect. Resolves with `null` for a 2xx response. */
export function post(
  { url, authorization }: Endpoint,
  { id, body }: { readonly id: string; readonly body: string },
  clock: Clock,
): Promise<DeliveryFailure | null> {
  const headers = {
    'Content-Type': 'application/json',
    'User-Agent': 'Conclave',
    'Idempotency-Key': id,
    ...(authorization !== null && { Authorization: authorization }),
  };
  return new Promise((resolve) => {
    const request = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, {
      method: 'POST',
      headers,
      agent: false,
    });
    const cancel = clock.after(responseTimeout, () => finish({ kind: 'timeout' }));
    function finish(failure: DeliveryFailure | null): void {
      cancel();
      resolve(failure);
      request.destroy();
    }
    request.on('response', ({ statusCode: status = 0 }) => {
      if (status >= 200 && status < 300) finish(null);
      else finish({ kind: status >= 300 && status < 400 ? 'redirect' : 'status', status });
    });
    // Only the code: the message names the host.
    request.on('error', (error) => finish({ kind: 'network', code: errorCode(error) || 'unknown' }));
    request.end(body);
  });
}
