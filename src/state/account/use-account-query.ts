import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { AccountQueries, AccountQueryName } from '#contract/contract.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { CallOptions } from '#state/engine/engine-client.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries } from '#state/engine/queries.ts';
import { trust } from '#state/engine/trust.ts';

/** A query's result or failure. An {@link OpError} has a `code`; a failure from the account has a `kind`. */
export type AccountQueryResult<Name extends AccountQueryName> = Result<
  AccountQueries[Name]['value'],
  AccountQueryError | OpError
>;

/** Runs an account query, once per call. Never rejects. */
export type RunAccountQuery = <Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
  signal?: AbortSignal,
  options?: CallOptions,
) => Promise<AccountQueryResult<Name>>;

export function useRunAccountQuery(): RunAccountQuery {
  const engine = useEngine();
  return useMemo(
    () => async (name, args, signal, options) => {
      const answer = await engine.request('accountQuery', { name, args }, signal, options);
      if (!answer.ok) return answer;
      return answer.value.ok
        ? ok(trust<AccountQueries[typeof name]['value']>(answer.value.value))
        : err(answer.value.error);
    },
    [engine],
  );
}

export interface AccountQueryOptions {
  /** Refetches this long after the last response (ms). Default: only when the arguments change. */
  readonly every?: number;
  /** False: do not run the query yet. */
  readonly enabled?: boolean;
  /** False: do not show the result for previous arguments while loading, because it is about something else. */
  readonly keep?: boolean;
}

/**
 * Runs an account query for a component. `null` until the first response; the last result stays while the next one
 * loads. Transient failures are retried until they succeed, so the page never needs a reload.
 */
export function useAccountQuery<Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
  options: AccountQueryOptions = {},
): AccountQueryResult<Name> | null {
  return useAnswer(name, args, options).data ?? null;
}

/** The last successful result, and when it arrived (ms since 1970, by the engine's clock). */
export interface LastQueryResult<Name extends AccountQueryName> {
  readonly value: AccountQueries[Name]['value'];
  readonly at: number;
}

/**
 * The latest response plus the last successful one, which is kept while later ones fail. It tracks one item, so give
 * the component a `key` per item.
 */
export function useAccountQueryWithLast<Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
  options: AccountQueryOptions = {},
): { readonly answer: AccountQueryResult<Name> | null; readonly told: LastQueryResult<Name> | null } {
  const { data, dataUpdatedAt } = useAnswer(name, args, { ...options, keep: false });
  const clockOffset = useStore(useEngine().state, (state) => state.clockOffset);
  const [lastResult, setLastResult] = useState<LastQueryResult<Name> | null>(null);
  const at = dataUpdatedAt + clockOffset;
  if (data?.ok === true && lastResult?.at !== at) setLastResult({ value: data.value, at });
  return { answer: data ?? null, told: lastResult };
}

function useAnswer<Name extends AccountQueryName>(
  name: Name,
  args: AccountQueries[Name]['args'],
  { every, enabled = true, keep = true }: AccountQueryOptions,
) {
  const ask = useRunAccountQuery();
  return useQuery<AccountQueryResult<Name>>(
    {
      queryKey: ['accountQuery', name, args],
      queryFn: ({ signal, queryKey }) => ask(name, args, signal, asPoll(queryKey, every)),
      refetchInterval: ({ state: { data } }) =>
        every ?? (data?.ok === false && isRetryableFailure(data.error) ? transientRetryDelay : false),
      enabled,
      ...(keep ? { placeholderData: keepPreviousData } : {}),
    },
    queries,
  );
}

/** Delay before retrying a transient failure (ms). */
export const transientRetryDelay = 2000;

/**
 * `JSClusterNotAvailErr`: the stream or the meta group has no leader.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L697
 */
export const noLeader = 10008;

/** Whether retrying may help: the target is not reachable yet, right after sign-in, or not at the moment. */
export function isRetryableFailure(failure: AccountQueryError | OpError): boolean {
  if (!('kind' in failure)) return failure.code !== 'forbidden' && failure.code !== 'malformed';
  if (failure.kind === 'refused') return failure.code === noLeader;
  return failure.kind === 'noAccess' || failure.kind === 'notLive' || failure.kind === 'silent';
}

/** Marks a query's results as outdated, so that the components showing them refetch. */
export function invalidateAccountQuery(name: AccountQueryName): void {
  void queries.invalidateQueries({ queryKey: ['accountQuery', name] });
}
