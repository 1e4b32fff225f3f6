import { skipToken, useQuery, type QueryKey } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import type { ClientList, ClientQuery } from '#domain/cluster/model/client-list.ts';
import { serverPollPeriod, type Polled, type PollFailure, type ServerPoll } from '#domain/cluster/model/server-poll.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import type { CallOptions } from '#state/engine/engine-client.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { asPoll, queries } from '#state/engine/queries.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';

const periodOf = (poll: ServerPoll | null | undefined) => poll?.period ?? serverPollPeriod;

type Ask<Value> = (signal: AbortSignal, options: CallOptions) => Promise<Result<Result<Value, PollFailure>, OpError>>;

/** The connections that match a query, polled while shown. Nothing is polled for `null`. */
export function useClients(query: ClientQuery | null): Polled<ClientList> {
  const engine = useEngine();
  return usePolled(
    ['clients', query],
    query && ((signal, options) => engine.request('clients', query, signal, options)),
  );
}

/** What each account uses, and its limits, polled while shown. */
export function useAccountUsage(): Polled<AccountList> {
  const engine = useEngine();
  return usePolled(['accounts'], (signal, options) => engine.request('accounts', null, signal, options));
}

function usePolled<Value extends ServerPoll>(queryKey: QueryKey, ask: Ask<Value> | null): Polled<Value> {
  const isDisconnected = useStaleness() !== null;
  const { data } = useQuery<Polled<Value>>(
    {
      queryKey,
      queryFn:
        ask === null
          ? skipToken
          : async ({ signal }) => {
              const value = queries.getQueryData<Polled<Value>>(queryKey)?.value ?? null;
              const answer = await ask(signal, asPoll(queryKey, periodOf(value)));
              if (answer.ok && answer.value.ok) return { value: answer.value.value, failure: null };
              return { value, failure: answer.ok && !answer.value.ok ? answer.value.error : 'noResponse' };
            },
      // A server logs every request that it denies.
      refetchInterval: ({ state }) => (state.data?.failure === 'notPermitted' ? false : periodOf(state.data?.value)),
      // Comparing thousands of connections costs more than rendering the visible ones.
      structuralSharing: false,
    },
    queries,
  );
  return useMemo(
    () => ({ value: data?.value ?? null, failure: data?.failure ?? (isDisconnected ? 'noResponse' : null) }),
    [data, isDisconnected],
  );
}
