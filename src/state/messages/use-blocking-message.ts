import { useQuery } from '@tanstack/react-query';
import { blockingMessage, type BlockedRange } from '#domain/messages/reading/blocking-message.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { asPoll, queries } from '#state/engine/queries.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';

/** In ms. Each look reads whole messages. */
const every = 15_000;

/** `null`: not known, as for a person who may not read messages. */
export function useBlockingMessage(stream: StreamKey, range: BlockedRange) {
  const ask = useRunAccountQuery();
  const { from, filters } = range;
  const { data } = useQuery(
    {
      queryKey: ['blockingMessage', stream, String(from), filters],
      async queryFn({ signal, queryKey }) {
        const firsts = [];
        for (const subject of filters) {
          const at = { kind: 'next', subject, seq: from } as const;
          const found = await ask('message', { stream, at }, signal, asPoll(queryKey, every));
          if (!found.ok) return [];
          if (found.value !== null) firsts.push({ seq: found.value.seq, subject: found.value.subject });
        }
        return firsts;
      },
      refetchInterval: every,
      enabled: useMay('query:message'),
    },
    queries,
  );
  return blockingMessage(range, data ?? []);
}
