import type { ContentLease } from '#domain/account/content-budget.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { consumerPlace, streamPlace, type AccountId, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { conclaveClientName } from '#domain/cluster/model/client-list.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';

/** A body is held about this often on its way: as received, decoded, encoded and compressed. */
const copies = 4;
/** Reads take milliseconds, so one that finds no room waits for its turn (ms). */
const turn = { within: 3000, lookEvery: 50 } as const;
const unlimited: ContentLease = { turn: () => Promise.resolve(), grow: () => null, release: () => undefined };

export type QueryHandler<Args, Value> = (
  deps: PipelineDeps,
  args: Args,
  signal: AbortSignal,
  page: QueryingPage,
) => Queried<Value>;

type ContentSource =
  | { readonly stream: StreamKey }
  | { readonly consumer: ConsumerKey }
  | { readonly account: AccountId };

/** The memory for so many bytes on their way. Capped, so that the largest message that servers take fits a budget. */
export function memoryFor(bytes: number): number {
  return copies * Math.min(bytes, 2 * batchBytes);
}

/** Whose budget is used: a page's, or that of work which outlasts its page. */
export interface ContentAsker {
  readonly service: Pick<NonNullable<QueryingPage['service']>, 'person' | 'tenant'> | null;
}

/** For work that Conclave does by itself. It uses the budget of the people who run the cluster. */
export const unasked: ContentAsker = { service: { person: conclaveClientName } };

export function leaseFor({ contents }: PipelineDeps, { service }: ContentAsker, source: ContentSource): ContentLease {
  if (contents === undefined || service === null) return unlimited;
  return contents.budget.lease({
    account: accountOf(source),
    isTenant: service.tenant !== undefined,
    person: service.person,
  });
}

export async function overContentLink(deps: PipelineDeps, source: ContentSource): Queried<PipelineDeps> {
  const senders = await deps.senders.forContents(accountOf(source));
  return senders === null ? err({ kind: 'notLive' }) : ok({ ...deps, senders });
}

/** For a query that reads one batch at a time, or so many bytes. Any read can meet a message of the largest size. */
export function readsContents<Args extends ContentSource, Value>(
  handler: QueryHandler<Args, Value>,
  bytes = batchBytes,
): QueryHandler<Args, Value> {
  return budgeted(handler, (_, maxPayload) => Math.max(bytes, maxPayload), turn.within);
}

/** A write does not wait for its turn, because its bytes are in memory already. */
export function writesContents<Args extends ContentSource, Value>(
  handler: QueryHandler<Args, Value>,
  bytesOf: (args: Args) => number,
): QueryHandler<Args, Value> {
  return budgeted(handler, bytesOf, 0);
}

/** The same as {@link readsContents}, for one batch of a longer piece of work. */
export async function readBatch<Value>(
  deps: PipelineDeps,
  asker: ContentAsker,
  stream: StreamKey,
  read: (deps: PipelineDeps) => Queried<Value>,
  bytes = batchBytes,
): Queried<Value> {
  await leaseFor(deps, asker, { stream }).turn();
  const bytesOf = (_: unknown, maxPayload: number) => Math.max(bytes, maxPayload);
  return budgeted(read, bytesOf, turn.within)(deps, { stream }, new AbortController().signal, asker);
}

function budgeted<Args extends ContentSource, Value, Asker extends ContentAsker>(
  handler: (deps: PipelineDeps, args: Args, signal: AbortSignal, page: Asker) => Queried<Value>,
  bytesOf: (args: Args, maxPayload: number) => number,
  timeout: DurationMs,
): typeof handler {
  return async (deps, args, signal, page) => {
    if (deps.contents === undefined) return handler(deps, args, signal, page);
    const bytes = memoryFor(bytesOf(args, deps.senders.reaching(accountOf(args)).link?.maxPayload ?? 0));
    const lease = leaseFor(deps, page, args);
    try {
      const wait = { clock: deps.clock, signal, timeout: timeout, pause: turn.lookEvery };
      const refusal = await waitUntil(
        wait,
        () => lease.grow(bytes),
        (refused) => refused === null,
      );
      const apart = refusal === null ? await overContentLink(deps, args) : err(refusal);
      return apart.ok ? await handler(apart.value, args, signal, page) : apart;
    } finally {
      lease.release();
    }
  };
}

function accountOf(source: ContentSource): AccountId {
  if ('stream' in source) return streamPlace(source.stream).account;
  return 'consumer' in source ? streamPlace(consumerPlace(source.consumer).stream).account : source.account;
}
