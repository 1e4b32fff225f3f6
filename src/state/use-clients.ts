import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { ClientList } from '../domain/actions/commands/clients';
import type { ServerId } from '../domain/base/ids';
import { useEngine } from './engine-context';
import { queries } from './queries';

/** A server's clients, refreshed every three seconds while shown. `null` until loaded, or without a server. */
export function useClients(server: ServerId | null): ClientList | null {
  const engine = useEngine();
  const { data } = useQuery(
    {
      queryKey: ['clients', server],
      queryFn: ({ signal }) => (server === null ? null : engine.request('clients', server, signal)),
      refetchInterval: 3000,
      staleTime: 0,
      gcTime: 0,
      placeholderData: keepPreviousData,
    },
    queries,
  );
  return data?.ok === true ? data.value : null;
}
