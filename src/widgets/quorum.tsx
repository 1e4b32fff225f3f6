import { clsx } from 'clsx';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import { formatCount } from '#text/format.ts';
import { Message } from '#ui/message.tsx';

/** How many peers are up, out of how many, and how many the group needs. */
export function QuorumText({ quorum: { have, need, of } }: { readonly quorum: Quorum }) {
  const ink = have !== null && have < need ? 'text-crit-ink' : 'text-text';
  return (
    <span className="whitespace-nowrap text-text-2">
      <Message
        id="model:quorum"
        values={{ need, of }}
        elements={{ have: <strong className={clsx('type-strong', ink)}>{formatCount(have)}</strong> }}
      />
    </span>
  );
}
