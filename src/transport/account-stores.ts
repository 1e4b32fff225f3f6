import type { JetStreamClient, NatsConnection } from 'nats.ws';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { nativeOf } from './account-client.ts';
import { NatsError } from './nats-library.ts';
import type { Transport, TransportError, Unsubscribe } from './transport.ts';

/** Why a bucket operation failed. */
export type StoreError =
  | TransportError
  /** An error from the server or the client library. */
  | { readonly code: 'refused'; readonly errorCode: number | null; readonly description: string };

/** A bucket, and the API prefix under which its stream is found. */
export interface BucketAddress {
  readonly api: string;
  readonly bucket: string;
}

/** Timeout of the library's requests (ms). Its default is the connection's timeout, which is effectively infinite. */
const timeout: DurationMs = 5000;

/** The library does not distinguish writes from reads, but a write without a response has an unknown outcome. */
export type Intent = 'read' | 'change';

export function jetstream(native: NatsConnection, api: string): JetStreamClient {
  return native.jetstream({ apiPrefix: api, timeout, checkAPI: false });
}

/** Runs an operation for as long as the connection lasts, and maps every library error to a fault. */
export async function runStoreOperation<T>(
  transport: Transport,
  intent: Intent,
  run: (native: NatsConnection) => Promise<T>,
): Promise<Result<T, StoreError>> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  const { link, native } = connected.value;
  // Without unsubscribing, the connection would retain everything ever read over it.
  let forget: Unsubscribe = () => undefined;
  const ended = new Promise<'ended'>((resolve) => (forget = link.onEnd(() => resolve('ended'))));
  try {
    const work = run(native);
    // The work may reject after the connection has ended, when nothing awaits it any more.
    work.catch(() => undefined);
    const result = await Promise.race([work.then((value) => ({ value })), ended]);
    return result === 'ended' ? err(cutOff(intent)) : ok(result.value);
  } catch (error) {
    return err(faultOf(error, intent, link.maxPayload));
  } finally {
    forget();
  }
}

function cutOff(intent: Intent): StoreError {
  return { code: intent === 'change' ? 'outcomeUnknown' : 'interrupted' };
}

function faultOf(error: unknown, intent: Intent, maxPayload: number): StoreError {
  if (!(error instanceof Error)) return { code: 'refused', errorCode: null, description: '' };
  if (!(error instanceof NatsError)) return { code: 'refused', errorCode: null, description: error.message };
  const { api_error: api } = error;
  if (api !== undefined) return { code: 'refused', errorCode: api.err_code ?? null, description: api.description };
  switch (error.code) {
    case '503':
      return { code: 'noResponders' };
    case 'TIMEOUT':
      return intent === 'change' ? { code: 'outcomeUnknown' } : { code: 'timeout' };
    case 'CONNECTION_CLOSED':
    case 'CONNECTION_DRAINING':
    case 'DISCONNECT':
      return cutOff(intent);
    case 'PERMISSIONS_VIOLATION':
      return { code: 'denied', operation: 'publish' };
    case 'MAX_PAYLOAD_EXCEEDED':
      return { code: 'requestTooLarge', limitBytes: maxPayload };
    default:
      return { code: 'refused', errorCode: null, description: error.message };
  }
}
