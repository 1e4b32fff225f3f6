import type { NatsConnection } from 'nats.ws';
import type { Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { isRecord } from '#lib/is-record.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { nativeOf } from './account-client.ts';
import { MsgHdrsImpl, NatsError } from './nats-library.ts';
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
  readonly stream: string;
}

const requestTimeout: DurationMs = 5000;

/** The library does not distinguish writes from reads, but a write without a response has an unknown outcome. */
export type Intent = 'read' | 'change';

/** The error in a response of JetStream. */
export class ApiError extends Error {
  readonly status: unknown;
  readonly errorCode: number | null;

  constructor({ code, err_code: errorCode, description }: Readonly<Record<string, unknown>>) {
    super(typeof description === 'string' ? description : '');
    this.status = code;
    this.errorCode = typeof errorCode === 'number' ? errorCode : null;
  }
}

/** Whether a request may succeed later, as when a leader has been elected. */
export function isTemporary(error: unknown): boolean {
  if (error instanceof ApiError) return error.status === 503;
  return error instanceof NatsError && ['503', 'TIMEOUT'].includes(error.code);
}

export interface WriteOptions {
  readonly headers?: Readonly<Record<string, string[]>>;
  /** The server refuses the write unless the subject is still at this sequence. 0: it has no message. */
  readonly expected?: Count | null;
  readonly timeout?: DurationMs | undefined;
}

/** Requests about one bucket. Each is sent once, and throws if it fails. */
export class BucketClient implements BucketAddress {
  readonly api: string;
  readonly bucket: string;
  readonly stream: string;

  constructor(
    readonly native: NatsConnection,
    readonly inbox: () => string,
    place: BucketAddress,
  ) {
    ({ api: this.api, bucket: this.bucket, stream: this.stream } = place);
  }

  /** @param tail what follows the stream's name in the subject */
  ask(verb: string, body: JsonObject | null, ...tail: readonly string[]): Promise<Readonly<Record<string, unknown>>> {
    return this.#request([this.api, verb, this.stream, ...tail].join('.'), body === null ? '' : jsonText(body));
  }

  /** Returns the sequence under which it was stored. */
  async write(subject: string, body: Uint8Array | string, options: WriteOptions): Promise<number> {
    const { expected = null, timeout } = options;
    const expecting = expected !== null && { 'Nats-Expected-Last-Subject-Sequence': [String(expected)] };
    const { seq } = await this.#request(subject, body, { ...options.headers, ...expecting }, timeout);
    if (typeof seq !== 'number') throw new Error('the response is no acknowledgement of a stream');
    return seq;
  }

  async #request(
    subject: string,
    body: Uint8Array | string,
    lines: Record<string, string[]> = {},
    timeout = requestTimeout,
  ) {
    const headers = Object.keys(lines).length > 0 && { headers: MsgHdrsImpl.fromRecord(lines) };
    const response = (await this.native.request(subject, body, { timeout, ...headers })).json();
    if (!isRecord(response)) throw new Error('the response is unreadable');
    if (isRecord(response['error'])) throw new ApiError(response['error']);
    return response;
  }
}

/** Runs an operation for as long as the connection lasts, and maps every library error to a fault. */
export async function runStoreOperation<T>(
  transport: Transport,
  place: BucketAddress,
  intent: Intent,
  run: (client: BucketClient) => Promise<T>,
): Promise<Result<T, StoreError>> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  const { link, native } = connected.value;
  // Without unsubscribing, the connection would retain everything ever read over it.
  let forget: Unsubscribe = () => undefined;
  const ended = new Promise<'ended'>((resolve) => (forget = link.onEnd(() => resolve('ended'))));
  try {
    const work = run(new BucketClient(native, () => transport.inbox(), place));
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
  if (error instanceof ApiError) return { code: 'refused', errorCode: error.errorCode, description: error.message };
  if (!(error instanceof NatsError)) return { code: 'refused', errorCode: null, description: error.message };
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
