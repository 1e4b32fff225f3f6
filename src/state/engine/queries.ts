import {
  QueryClient,
  skipToken,
  useQuery,
  type QueryFunctionContext,
  type UseQueryOptions,
  type QueryKey,
} from '@tanstack/react-query';
import type { OpName, Ops } from '#contract/contract.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { plainJson } from '#lib/plain-json.ts';
import type { Result } from '#lib/result.ts';
import type { CallOptions } from './engine-client.ts';
import { useEngine } from './engine-context.tsx';

/** For per-screen requests to the engine. Only the screens that make any pull in the library. */
export const queries = new QueryClient({
  // The engine is reached by messages, not over the network that the library would monitor. Query keys may contain
  // sequences beyond 2^53, which the library's own hash cannot serialise.
  defaultOptions: { queries: { networkMode: 'always', retry: false, gcTime: 0, queryKeyHashFn: plainJson } },
});

/** Marks a fetch that is due to the query's interval. The first one, and one after a change, must not wait for others. */
export function asPoll(key: QueryKey, every: DurationMs | undefined): CallOptions {
  const state = queries.getQueryState(key);
  return { every: state === undefined || state.data === undefined || state.isInvalidated ? undefined : every };
}

type RequestOptions<Op extends OpName> = Omit<UseQueryOptions<Result<Ops[Op]['value'], OpError>>, 'queryKey'>;

/** Repeats a request while the component is mounted. Its query key begins with the operation. */
export function useRequest<Op extends OpName>(op: Op, args: Ops[Op]['args'] | undefined, options: RequestOptions<Op>) {
  const engine = useEngine();
  const queryFn =
    args === undefined ? skipToken : ({ signal }: QueryFunctionContext) => engine.request(op, args, signal);
  return useQuery({ queryKey: [op, args], queryFn, ...options }, queries);
}
