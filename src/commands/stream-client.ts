import {
  channelOver,
  JetStreamClient,
  type ApiChannel,
  type ReplyDecoder,
  type Listed,
  type ListOptions,
  type Queried,
} from '#collect/jetstream/client.ts';
import { isRefusal, type ErrorName } from '#collect/jetstream/errors.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Page } from '#wire/decoded.ts';
import { namesPage } from '#wire/ops/account.ts';
import type { PipelineDeps } from './deps.ts';

/** The API of one account in one domain. */
export type ApiAddress = Pick<StreamAddress, 'account' | 'domain'>;

/** For reads. */
export function channelTo(deps: PipelineDeps, { account, domain }: ApiAddress): ApiChannel {
  return channelOver(deps.apiPrefix(account, domain), (request, deadline) =>
    deps.senders.ask(account, request, deadline),
  );
}

export function accountClient(deps: PipelineDeps, api: ApiAddress): JetStreamClient {
  return new JetStreamClient(channelTo(deps, api));
}

export function streamClient(deps: PipelineDeps, place: StreamAddress): StreamClient {
  return new StreamClient(channelTo(deps, place), place.name);
}

const silent = err({ kind: 'silent' } as const);

/**
 * Reads a stream and its consumers. A server that does not run its replica says that either is not found, and can respond
 * before all others. So `find` confirms that with the meta leader. `peek` takes the first response, which does for a caller
 * whose next request the servers refuse if it was wrong.
 */
export class StreamClient extends JetStreamClient {
  constructor(
    channel: ApiChannel,
    readonly name: string,
  ) {
    super(channel);
  }

  info<Value>(decoder: ReplyDecoder<Value>, body = '', deadline?: DurationMs): Queried<Value> {
    return this.request(['STREAM', 'INFO', this.name], body, decoder, deadline);
  }

  async peek<Value>(decoder: ReplyDecoder<Value>): Queried<Value | null> {
    return nullIf(await this.info(decoder), 'streamNotFound');
  }

  /** `null`: there is no such stream. */
  async find<Value>(decoder: ReplyDecoder<Value>): Queried<Value | null> {
    const info = await this.info(decoder);
    if (info.ok || !isRefusal(info.error, 'streamNotFound')) return info;
    const names = await this.#consumerNames({ maxPages: 1 });
    return names.ok ? silent : nullIf(names, 'streamNotFound');
  }

  consumerInfo<Value>(consumer: string, decoder: ReplyDecoder<Value>): Queried<Value> {
    return this.request(['CONSUMER', 'INFO', this.name, consumer], '', decoder);
  }

  async peekConsumer<Value>(consumer: string, decoder: ReplyDecoder<Value>): Queried<Value | null> {
    return nullIf(await this.consumerInfo(consumer, decoder), 'consumerNotFound');
  }

  /**
   * `null`: the stream has no such consumer. From 2.14.10 and 2.15.3 on, one that is still being created is not found either.
   * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_api.go#L5713-L5721
   */
  async findConsumer<Value>(consumer: string, decoder: ReplyDecoder<Value>): Queried<Value | null> {
    const info = await this.consumerInfo(consumer, decoder);
    if (info.ok || !isRefusal(info.error, 'streamNotFound', 'consumerNotFound')) return info;
    const names = await this.#consumerNames();
    if (!names.ok) return names;
    if (!names.value.items.includes(consumer)) return names.value.complete ? ok(null) : silent;
    const again = await this.consumerInfo(consumer, decoder);
    return again.ok ? again : silent;
  }

  consumers<Item>(decoder: ReplyDecoder<Page<Item>>, options?: ListOptions): Queried<Listed<Item>> {
    return this.list(['CONSUMER', 'LIST', this.name], decoder, options);
  }

  /** Fails unless the leader of each consumer on those pages has responded. */
  async allConsumers<Item>(decoder: ReplyDecoder<Page<Item>>, options?: ListOptions): Queried<readonly Item[]> {
    const listed = await this.consumers(decoder, options);
    if (!listed.ok) return listed;
    return listed.value.missing === 0 ? ok(listed.value.items) : silent;
  }

  /** Whether the meta group has the name, which it can keep for a stream that no server has. */
  async isNamed(query?: { readonly subject: string }): Queried<boolean> {
    const names = await this.list(['STREAM', 'NAMES'], namesPage, { ...(query && { query }) });
    if (!names.ok) return names;
    if (names.value.items.includes(this.name)) return ok(true);
    return names.value.complete ? ok(false) : silent;
  }

  /** Only the meta leader responds to this. */
  #consumerNames(options?: ListOptions): Queried<Listed<string>> {
    return this.list(['CONSUMER', 'NAMES', this.name], namesPage, options);
  }
}

/** For an error that means that there is no such thing, or that the change has been made already. */
export function nullIf<Value>(
  result: Result<Value, AccountQueryError>,
  ...errors: readonly ErrorName[]
): Result<Value | null, AccountQueryError> {
  return !result.ok && isRefusal(result.error, ...errors) ? ok(null) : result;
}
