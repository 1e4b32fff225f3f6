import type { AccountQueryError } from '#domain/account/queries.ts';
import { add, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { KeyOperation, KeyRow } from '#domain/buckets/buckets.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import { fieldsOf } from '#domain/messages/reading/messages.ts';
import { isPassing } from '#collect/jetstream/errors.ts';
import { sleep } from '#lib/waiting.ts';
import { keyPrefix } from '#transport/account-keys.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { clientFailure, type OwnBucket } from '#commands/account/own-connection.ts';
import { ConsumerReader } from '#commands/messages/consumer-reader.ts';

/** Between two reads of what has changed, and before a lost consumer is replaced (ms). */
const pauses = { changes: 50, lost: 1000 } as const;

export interface WatchedBucket extends OwnBucket {
  readonly deps: PipelineDeps;
  readonly stream: StreamKey;
}

export interface KeyListener {
  readonly key: (row: KeyRow) => void;
  /** All keys that existed at the start have been reported. */
  readonly complete: () => void;
}

/** Reports the last revision of each matching key, and then every new one until the signal aborts. Values are omitted. */
export async function watchKeys(
  { deps, stream, transport, place }: WatchedBucket,
  filter: string,
  listener: KeyListener,
  signal: AbortSignal,
): Promise<AccountQueryError | null> {
  const prefix = await keyPrefix(transport, place);
  if (!prefix.ok) return clientFailure(prefix.error);
  const config = { filter_subject: prefix.value + filter, headers_only: true };
  let last: Count | null = null;
  let isComplete = false;

  /** `null`: it has read all that it is good for. */
  const follow = async (reader: ConsumerReader, isFirstPass: boolean) => {
    for (let ahead = reader.next(); ;) {
      const read = await ahead;
      if (!read.ok) return read.error;
      const { isAtEnd } = reader;
      if (!isAtEnd) ahead = reader.next();
      // Lets the request leave, so that the server reads on meanwhile.
      await Promise.resolve();
      for (const message of read.value) {
        // The server adds its own after any that the publisher has written.
        const size = Number(headerValue(message, 'Nats-Msg-Size') ?? NaN);
        listener.key(keyRowOf(message, message.subject.slice(prefix.value.length), size));
      }
      last = read.value.at(-1)?.seq ?? last;
      if (!isAtEnd) continue;
      // Before 2.14, a consumer of the last of each subject also reports its end at a key that has been removed meanwhile.
      if (isFirstPass) return null;
      if (!isComplete) listener.complete();
      isComplete = true;
      await sleep(deps.clock, pauses.changes, signal);
      ahead = reader.waitForNext();
    }
  };

  for (let isFirst = true; ; isFirst = false) {
    const start = last === null ? 'lastPerSubject' : add(last, 1);
    const created = await ConsumerReader.create({ deps, place: streamPlace(stream), signal }, start, config);
    const failure = created.ok ? await follow(created.value, last === null) : created.error;
    if (created.ok) void created.value.delete();
    if (signal.aborted) return null;
    if (failure === null) last ??= 0;
    else if (!isPassing(failure) || (isFirst && !created.ok)) return failure;
    else await sleep(deps.clock, pauses.lost, signal);
  }
}

export function keyRowOf({ seq, time, headers }: StoredMessage, key: string, size: number): KeyRow {
  const operation = operationOf((name) => fieldsOf(headers).find(([one]) => one === name)?.[1] ?? '');
  return { key, revision: seq, operation, at: time, size: Number.isNaN(size) ? null : size };
}

/**
 * The operation that produced a revision. When a limit removes the last value, the server leaves a marker with the
 * reason (2.11+, ADR-43). An unknown operation is client-defined and has a value.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L694
 */
export function operationOf(header: (name: string) => string): KeyOperation {
  const reason = header('Nats-Marker-Reason');
  if (reason !== '') return reason === 'Remove' ? 'delete' : 'purge';
  const operation = header('KV-Operation');
  return operation === 'DEL' ? 'delete' : operation === 'PURGE' ? 'purge' : 'put';
}
