import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Transport } from '#transport/transport.ts';

/**
 * Runs a transfer that stays on the link it starts on. When that link's credentials expire after a renewal, the
 * transport stays live, so the transfer would seem to have timed out.
 */
export async function untilExpiry(
  { link }: Pick<Transport, 'link'>,
  transfer: () => Promise<AccountQueryError | 'done'>,
): Promise<AccountQueryError | 'done'> {
  const ending = { isExpired: false };
  const stop = link?.onEnd((problem) => (ending.isExpired = problem?.code === 'expiredCredentials'));
  const end = await transfer().finally(stop);
  return end !== 'done' && ending.isExpired ? { kind: 'connectionLost', isExpired: true } : end;
}
