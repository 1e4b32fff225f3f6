import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { ClientList } from '../domain/actions/commands/clients';
import type { ServerId } from '../domain/base/ids';
import { useEngine } from './engine-context';
import { asPoll, queries } from './queries';

const every = 3000;

/** A server's clients, refreshed every three seconds while shown. `null` until loaded, or without a server. */
export function useClients(server: ServerId | null): ClientList | null {
  const engine = useEngine();
  const { data } = useQuery(
    {
      queryKey: ['clients', server],
      queryFn: ({ signal, queryKey }) =>
        server === null ? null : engine.request('clients', server, signal, asPoll(queryKey, every)),
      refetchInterval: every,
      staleTime: 0,
      gcTime: 0,
      placeholderData: keepPreviousData,
    },
    queries,
  );
  return data?.ok === true ? data.value : null;
}
