import type { FatesQuery } from '#contract/features/failures.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { afterRemoval, type FateSubject, type MessageFates } from '#domain/failures/fate.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { invariant } from '#lib/invariant.ts';
import { ok, type Result } from '#lib/result.ts';

export type FollowedFates = Result<MessageFates, AccountQueryError | OpError>;

interface FateSources {
  readonly fates: (query: FatesQuery) => Promise<Result<readonly MessageFates[], OpError>>;
  /** Reads the message from its stream. */
  readonly message: () => Promise<Result<Pick<FateSubject, 'time'> | null, AccountQueryError | OpError>>;
}

/** Returns a function that reads a message's fates, and then makes sure that its stream still has it. */
export function followFates(message: FateSubject, sources: FateSources): () => Promise<FollowedFates> {
  let whileStored: MessageFates | null = null;
  let isGone = false;
  return async () => {
    const answer = await sources.fates({ messages: [message], isFailedOnly: false });
    if (!answer.ok) return answer;
    const [latest] = answer.value;
    invariant(latest !== undefined, 'each message has its fates');
    if (!isGone && !latest.fates.every((fate) => isSettled(fate, whileStored))) {
      const stored = await sources.message();
      if (!stored.ok) return stored;
      isGone = stored.value?.time !== message.time;
    }
    if (isGone) return ok(afterRemoval(latest, whileStored));
    whileStored = latest;
    return ok(latest);
  };
}

/** A removal would not change it, so the message need not be read again for it. */
function isSettled({ consumer, state }: MessageFates['fates'][number], whileStored: MessageFates | null): boolean {
  if (state === 'failed' || state === 'filteredOut' || state === 'unknown') return true;
  return (
    state !== 'waiting' && whileStored?.fates.some((one) => one.consumer === consumer && one.state === state) === true
  );
}
