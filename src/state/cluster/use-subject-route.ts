import { useMemo } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { looksLikeSubject, routeOfSubject, type SubjectRoute } from '#domain/config/stream/subject-route.ts';
import { useRequest } from '#state/engine/queries.ts';

const firstPeriod: DurationMs = 5000;
const mappingsPeriod: DurationMs = 60_000;

/**
 * Where a typed text goes as a subject, among the streams of one account or of all. `null`: it is no subject, or is a
 * single word that no stream stores.
 */
export function useSubjectRoute(
  typed: string,
  streams: readonly StreamModel[],
  account: AccountId | null = null,
): (SubjectRoute & { readonly isReading: boolean }) | null {
  const subject = typed.trim();
  const isMeant = looksLikeSubject(subject) || streams.some(({ config }) => config?.subjects.includes(subject));
  const { data } = useRequest('mappings', isMeant ? { account } : undefined, {
    // The engine knows an account only once it has read its streams.
    refetchInterval: ({ state }) => (state.dataUpdateCount < 3 ? firstPeriod : mappingsPeriod),
  });
  return useMemo(() => {
    if (!isMeant) return null;
    return { ...routeOfSubject(subject, streams, data?.ok ? data.value : []), isReading: data === undefined };
  }, [isMeant, subject, streams, data]);
}
