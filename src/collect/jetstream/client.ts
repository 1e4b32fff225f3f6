import type { AccountQueryError } from '#domain/account/queries.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isToken, subject } from '#transport/subject.ts';
import type { Reply, Transport, TransportError } from '#transport/transport.ts';
import type { Family, Page } from '#wire/decoded.ts';
import { failureOf, refusalOf } from './errors.ts';

export type Queried<Value> = Promise<Result<Value, AccountQueryError>>;

/** Plain data, because another of the service's clusters runs in another thread. */
export interface ApiRequest {
  /** After the prefix: `STREAM.INFO.ORDERS` is `['STREAM', 'INFO', 'ORDERS']`. */
  readonly tokens: readonly string[];
  readonly body: string;
  readonly deadline: DurationMs;
}

/** Carries a request to the API of one account in one domain, once. */
export type ApiChannel = (request: ApiRequest) => Queried<Uint8Array>;

export type ReplyDecoder<Value> = Pick<Family<Value>, 'read'>;

/** Leaves a reply as it is, also if it is an error. */
export const undecoded: ReplyDecoder<Uint8Array> = { read: ok };

/** Leaders respond in 2 to 9 ms, so one that misses this deadline is not responding rather than slow (ms). */
const readDeadline: DurationMs = 3000;

/**
 * Servers wait 4 s for unresponsive leaders and then list them as missing (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L9073
 */
const listDeadline: DurationMs = 6000;

export interface ListOptions {
  readonly signal?: AbortSignal;
  /** The default guards against a server that never stops paging. */
  readonly maxPages?: number;
  /** What the request says besides its offset. */
  readonly query?: object;
}

export interface Listed<Item> {
  readonly items: readonly Item[];
  readonly total: number;
  /** How many of those on the pages that were read are listed by name only. */
  readonly missing: number;
  readonly complete: boolean;
}

/** The client of the JetStream API. A channel that changes anything comes only from the interlock. */
export class JetStreamClient {
  constructor(private readonly channel: ApiChannel) {}

  async request<Value>(
    tokens: readonly string[],
    body: string,
    decoder: ReplyDecoder<Value>,
    deadline = readDeadline,
  ): Queried<Value> {
    const answer = await this.channel({ tokens, body, deadline });
    if (!answer.ok) return answer;
    const reply = decoder.read(answer.value);
    return reply.ok ? reply : err(refusalOf(reply.error));
  }

  page<Value>(tokens: readonly string[], decoder: ReplyDecoder<Value>, offset: number, query?: object): Queried<Value> {
    return this.request(
      tokens,
      JSON.stringify({ ...query, offset }),
      decoder,
      tokens[1] === 'LIST' ? listDeadline : readDeadline,
    );
  }

  /** Reads one page after another, because the list has no other order that stays stable while it is read. */
  async list<Item>(
    tokens: readonly string[],
    decoder: ReplyDecoder<Page<Item>>,
    { signal, maxPages = 1000, query }: ListOptions = {},
  ): Queried<Listed<Item>> {
    const items: Item[] = [];
    let missing = 0;
    for (let pages = 1, offset = 0; ; pages += 1) {
      if (signal?.aborted) return err({ kind: 'aborted' });
      const page = await this.page(tokens, decoder, offset, query);
      if (!page.ok) return page;
      items.push(...page.value.items);
      missing += page.value.missing;
      offset += page.value.limit;
      // A page past the end, after a concurrent deletion, reports no total.
      const total = Math.max(page.value.total, items.length + missing);
      if (offset >= total || pages === maxPages)
        return ok({ items, total, missing, complete: offset >= total && missing === 0 });
    }
  }
}

/** `prefix`: `null` if the API is unreachable. */
export function apiSubject(
  prefix: readonly string[] | null,
  tokens: readonly string[],
): Result<readonly string[], AccountQueryError> {
  if (prefix === null) return err({ kind: 'noAccess' });
  const whole = [...prefix, ...tokens];
  return whole.every(isToken) ? ok(whole) : err({ kind: 'unsendable' });
}

export function channelOver(
  prefix: readonly string[] | null,
  send: (
    request: { readonly subject: readonly string[]; readonly body: string },
    deadline: DurationMs,
  ) => Promise<Result<Reply, TransportError>>,
): ApiChannel {
  return async ({ tokens, body, deadline }) => {
    const to = apiSubject(prefix, tokens);
    if (!to.ok) return to;
    const answer = await send({ subject: to.value, body }, deadline);
    return answer.ok ? ok(answer.value.payload) : err(failureOf(answer.error));
  };
}

export function clientOver({
  transport,
  prefix,
}: {
  readonly transport: Pick<Transport, 'request'>;
  readonly prefix: readonly string[];
}): JetStreamClient {
  return new JetStreamClient(
    channelOver(prefix, (request, deadlineMs) =>
      transport.request(subject(...request.subject), request.body, { deadlineMs }),
    ),
  );
}
