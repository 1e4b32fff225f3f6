import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FailureListing, FailureQuery, FailurePreview } from '#domain/failures/listing.ts';
import type { TrackedRef, TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries } from '#state/engine/queries.ts';

/** Between two requests for a list, and while the contents of its messages are still being read (ms). */
const period = { listed: 2000, reading: 200 } as const;

export interface ListedFailures {
  /** The latest that has arrived, which is that of an earlier query while `isLoading`. */
  readonly listing: FailureListing | null;
  readonly isLoading: boolean;
  /** Why the listing is no longer renewed. */
  readonly error: OpError | null;
}

/** Lists failed messages while the component is mounted. `null` asks for nothing. */
export function useFailures(query: FailureQuery | null): ListedFailures {
  const engine = useEngine();
  const { data, isPlaceholderData } = useQuery<Result<FailureListing, OpError> | null>(
    {
      queryKey: ['listFailures', query],
      queryFn: ({ signal, queryKey }) =>
        query && engine.request('listFailures', query, signal, asPoll(queryKey, period.listed)),
      refetchInterval: ({ state: { data: last } }) =>
        last?.ok === true && last.value.unread > 0 && last.value.problem === null ? period.reading : period.listed,
      placeholderData: keepPreviousData,
      enabled: query !== null,
    },
    queries,
  );
  const [last, setLast] = useState<FailureListing | null>(null);
  if (data?.ok === true && data.value !== last) setLast(data.value);
  return { listing: last, isLoading: isPlaceholderData, error: data?.ok === false ? data.error : null };
}

/** Call after a change, so that the lists on screen show it at once. */
export function renewFailures(): void {
  void queries.invalidateQueries({ queryKey: ['listFailures'] });
}

export const trackedKey = ({ account, id }: TrackedRef) => `${String(id)} ${account}`;

export const refOf = ({ account, id }: TrackedRef): TrackedRef => ({ account, id });

export interface PreviewedFailures {
  /** By {@link trackedKey}. */
  readonly previews: ReadonlyMap<string, FailurePreview>;
  readonly problem: AccountQueryError | OpError | null;
}

const nothing: PreviewedFailures = { previews: new Map(), problem: null };

/** After some messages could not be read (ms). */
const retryPeriod: DurationMs = 5000;

/** The subjects and the starts of the bodies. Each message is read once for as long as it stays among these. */
export function useFailurePreviews(messages: readonly TrackedMessage[]): PreviewedFailures {
  const engine = useEngine();
  const known = useRef(nothing.previews);
  const refs = messages.map(refOf);
  const read = async (signal: AbortSignal): Promise<PreviewedFailures> => {
    const had = refs.flatMap((ref) => known.current.get(trackedKey(ref)) ?? []);
    const missing = refs.filter((ref) => !known.current.has(trackedKey(ref)));
    const answer = missing.length === 0 ? null : await engine.request('previewFailures', missing, signal);
    const { previews = [], problem = null } = answer?.ok === false ? { problem: answer.error } : (answer?.value ?? {});
    known.current = new Map([...had, ...previews].map((one) => [trackedKey(one), one]));
    return { previews: known.current, problem };
  };
  const { data } = useQuery<PreviewedFailures>(
    {
      queryKey: ['previewFailures', refs],
      queryFn: ({ signal }) => read(signal),
      refetchInterval: ({ state }) => Boolean(state.data?.problem) && retryPeriod,
      placeholderData: keepPreviousData,
    },
    queries,
  );
  return data ?? nothing;
}
