import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useCallback, useState } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FateSubject } from '#domain/failures/fate.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useConsumers } from '#state/cluster/use-streams.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries } from '#state/engine/queries.ts';
import { followFates, type FollowedFates } from './follow-fates.ts';

const period: DurationMs = 2000;

/** What has become of a message, renewed while the component is mounted. Another message needs another instance. */
export function useFates(message: FateSubject): FollowedFates | null {
  const engine = useEngine();
  const ask = useRunAccountQuery();
  const { stream, seq } = message;
  // The fates come from the polls, which this makes more frequent.
  useConsumers(stream);
  const key = ['messageFates', message];
  const [read] = useState(() =>
    followFates(message, {
      fates: (query) => engine.request('messageFates', query),
      message: () => ask('message', { stream, at: { kind: 'sequence', seq } }, undefined, asPoll(key, period)),
    }),
  );
  return useQuery({ queryKey: key, queryFn: read, refetchInterval: period }, queries).data ?? null;
}

/** Returns a lookup of the consumers that are known to have failed each of these messages. */
export function useFailedConsumers(
  messages: readonly FateSubject[],
): (stream: StreamKey, seq: Count) => readonly string[] {
  const engine = useEngine();
  const read = async (signal: AbortSignal) => {
    const answer = await engine.request('messageFates', { messages, isFailedOnly: true }, signal);
    const named = (answer.ok ? answer.value : []).map(({ fates }) => fates.map(({ consumer }) => consumer));
    return Object.fromEntries(messages.map(({ stream, seq }, index) => [keyOf(stream, seq), named[index] ?? []]));
  };
  const { data } = useQuery(
    {
      queryKey: ['failedConsumers', messages],
      queryFn: ({ signal }) => read(signal),
      refetchInterval: period,
      placeholderData: keepPreviousData,
      enabled: messages.length > 0,
    },
    queries,
  );
  return useCallback((stream, seq) => data?.[keyOf(stream, seq)] ?? [], [data]);
}

const keyOf = (stream: StreamKey, seq: Count) => `${stream}\n${String(seq)}`;
