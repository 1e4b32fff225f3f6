import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { AccountTypes } from '#domain/messages/protobuf/read-protobuf.ts';
import { type ProtobufSchemas, noSchemas, type SchemasSaved } from '#domain/messages/protobuf/schemas.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRequest, queries } from '#state/engine/queries.ts';
import { useMay } from '#state/sign-in/use-person.ts';

/** A colleague's change shows when a body is next opened, if this long has passed (ms). */
const freshFor: DurationMs = 30_000;
const retryPeriod: DurationMs = 5000;

export interface AccountSchemas extends AccountTypes {
  /** `null`: they have not been read, or cannot be. */
  readonly stored: ProtobufSchemas | null;
  readonly isLoading: boolean;
}

/** The Protobuf schemas of an account. The code that decodes with them loads only if there are any. */
export function useSchemas(account: AccountId): AccountSchemas {
  const { data, isLoading } = useRequest('readSchemas', useMay('readSchemas') ? account : undefined, {
    staleTime: freshFor,
    refetchInterval: ({ state }) => (state.data?.ok !== true || state.data.value === null) && retryPeriod,
  });
  const stored = data?.ok === true ? data.value : null;
  const descriptors = stored?.descriptors ?? '';
  const compiled = useQuery(
    {
      queryKey: ['protobufTypes', account, stored?.revision, descriptors.length],
      queryFn: async () => new (await import('#domain/messages/protobuf/protobuf-types.ts')).ProtobufTypes(descriptors),
      enabled: descriptors !== '',
      staleTime: Infinity,
    },
    queries,
  );
  const [types, isWaiting] = [compiled.data ?? null, isLoading || compiled.isLoading];
  return useMemo(
    () => ({ stored, types, rules: (stored ?? noSchemas).rules, isLoading: isWaiting }),
    [stored, types, isWaiting],
  );
}

/** Returns a function that stores changed schemas for everyone, and has this page read them again. */
export function useSaveSchemas(
  account: AccountId,
): (schemas: ProtobufSchemas) => Promise<Result<SchemasSaved, OpError>> {
  const engine = useEngine();
  return async (schemas) => {
    const answer = await engine.request('saveSchemas', { account, ...schemas });
    await queries.invalidateQueries({ queryKey: ['readSchemas', account] });
    return answer;
  };
}
