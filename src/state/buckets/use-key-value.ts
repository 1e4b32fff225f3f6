import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isKey, type KeyRow } from '#domain/buckets/buckets.ts';
import { startOf } from '#domain/messages/bodies/body-start.ts';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { ok } from '#lib/result.ts';
import { isRetryableFailure, transientRetryDelay, useRunAccountQuery } from '#state/account/use-account-query.ts';
import { queries } from '#state/engine/queries.ts';

/** A server sends a value only as a whole, so a larger one is not read for a list (bytes). */
export const maxListedValueBytes = 32 * 1024;
/** A row that scrolls past within this time is not read (ms). */
const dwell = 80;
/** For scrolling back (ms). */
const keptFor = 60_000;

/** Each lane reads one value at a time. */
const lanes: Promise<unknown>[] = Array.from({ length: 4 }, () => Promise.resolve());

async function inTurn<Value>(signal: AbortSignal, read: () => Promise<Value>): Promise<Value> {
  await new Promise((resolve) => setTimeout(resolve, dwell));
  const turn = (lanes.shift() ?? Promise.resolve()).then(() => {
    signal.throwIfAborted();
    return read();
  });
  lanes.push(turn.catch(() => undefined));
  return turn;
}

const mayPass = (failure: AccountQueryError | OpError) =>
  isRetryableFailure(failure) || ('kind' in failure && ['connectionLost', 'overBudget'].includes(failure.kind));

/** Reads the start of a key's value while its row is shown. `undefined` at first. The value is `null` if the key has gone. */
export function useKeyValue(stream: StreamKey, { key, revision, at, storedAs }: KeyRow) {
  const ask = useRunAccountQuery();
  const subject = subjectOfKey(storedAs === undefined ? streamPlace(stream).name : `KV_${storedAs}`, key);
  // The revision of a busy key is replaced before it can be read.
  const wanted = isKey(key) ? ({ kind: 'last', subject } as const) : ({ kind: 'sequence', seq: revision } as const);
  const read = async (signal: AbortSignal) => {
    const answer = await inTurn(signal, () => ask('message', { stream, at: wanted }, signal));
    if (!answer.ok) return answer;
    const body = answer.value?.body;
    return ok(
      body === undefined ? null : { subject, size: body.length, preview: previewOf(body), ...startOf(body, []) },
    );
  };
  return useQuery<Awaited<ReturnType<typeof read>>>(
    {
      queryKey: ['keyValue', stream, revision, at],
      queryFn: ({ signal }) => read(signal),
      staleTime: ({ state: { data } }) => (data?.ok === true ? Infinity : 0),
      gcTime: keptFor,
      placeholderData: keepPreviousData,
      refetchInterval: ({ state: { data } }) =>
        data?.ok === false && mayPass(data.error) ? transientRetryDelay : false,
    },
    queries,
  ).data;
}
