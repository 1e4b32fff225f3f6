import { QueryClient } from '@tanstack/react-query';
import { plainJson } from '../lib/plain-json';

/** For per-screen requests to the engine. Only the screens that make any pull in the library. */
export const queries = new QueryClient({
  // The engine is reached by messages, not over the network that the library would monitor. Query keys may contain
  // sequences beyond 2^53, which the library's own hash cannot serialise.
  defaultOptions: { queries: { networkMode: 'always', retry: false, queryKeyHashFn: plainJson } },
});
