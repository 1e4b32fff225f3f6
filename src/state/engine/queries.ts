import { QueryClient, type QueryKey } from '@tanstack/react-query';
import type { DurationMs } from '../../domain/base/time';
import { plainJson } from '../../lib/plain-json';
import type { CallOptions } from './engine-client';

/** For per-screen requests to the engine. Only the screens that make any pull in the library. */
export const queries = new QueryClient({
  // The engine is reached by messages, not over the network that the library would monitor. Query keys may contain
  // sequences beyond 2^53, which the library's own hash cannot serialise.
  defaultOptions: { queries: { networkMode: 'always', retry: false, queryKeyHashFn: plainJson } },
});

/** Marks a fetch that is due to the query's interval. The first one, and one after a change, must not wait for others. */
export function asPoll(key: QueryKey, every: DurationMs | undefined): CallOptions {
  const state = queries.getQueryState(key);
  return { every: state === undefined || state.data === undefined || state.isInvalidated ? undefined : every };
}
