import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import { formatNumber } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';

export function boundsText(t: Translate, { least, most }: Bounds): string {
  if (least === most) return formatNumber(least);
  if (most === Infinity) return t(least === 0 ? 'balance:unknownCount' : 'balance:atLeast', { least });
  return t(least === 0 ? 'balance:atMost' : 'balance:between', { least, most });
}

/** Worst first. */
const troubles = ['removedUnread', 'notCopied', 'skipped', 'discarded', 'unreachable', 'failed', 'unheld'] as const;
/** The messages of the others are still stored. */
const lossKinds = troubles.filter((kind) => kind !== 'unreachable' && kind !== 'unheld');
export type BalanceTrouble = (typeof troubles)[number];

/** The answer in one sentence. Whether somebody must act is for the findings to say. */
export function balanceHeadline(
  t: Translate,
  balance: MessageBalance,
  isReported: boolean,
  /** The open losses of its stream. */
  losses: readonly Pick<Loss, 'messages'>[] = [],
): { readonly tone: Tone; readonly text: string } {
  const lost = losses.reduce((sum, { messages }) => sum + messages, 0);
  if (lost > 0) return { tone: 'crit', text: t('balance:lost', { count: lost }) };
  if (balance.kind === 'consumer' && balance.ahead > 0)
    return { tone: 'crit', text: t('balance:ahead', { count: balance.ahead }) };
  if (balance.kind === 'stream' && ['full', 'subjectFull', 'noStorage', 'noLeader'].includes(balance.writes))
    return { tone: 'warn', text: t('balance:refusing') };
  const counts: Partial<Record<BalanceTrouble, Bounds | null>> = balance;
  for (const trouble of troubles) {
    const count = counts[trouble]?.least ?? 0;
    if (count > 0) return { tone: 'warn', text: t(`balance:found.${trouble}`, { count }) };
  }
  if (!isReported || (balance.kind === 'stream' && balance.writes === 'unknown'))
    return { tone: 'unknown', text: t('balance:unknown') };
  if (balance.kind === 'stream' && balance.isCopyStopped) return { tone: 'warn', text: t('balance:copyStopped') };
  if (counts.notCopied?.most === Infinity || counts.skipped?.most === Infinity)
    return { tone: 'unknown', text: t('balance:uncounted') };
  if (balance.kind === 'stream' && balance.isPartial) return { tone: 'unknown', text: t('balance:partial') };
  if (balance.asOf === balance.since) return { tone: 'unknown', text: t('balance:starting') };
  return lossKinds.some((kind) => (counts[kind]?.most ?? 0) > 0)
    ? { tone: 'unknown', text: t('balance:cannotTell') }
    : { tone: 'ok', text: t('balance:noLoss') };
}
