import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { Backlog } from '#domain/cluster/balance/copies/site-pairs.ts';
import { formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#ui/translate.ts';

export function copyStateText(t: Translate, { state, outOfView, lag, waiting }: CopyBalance): string {
  if (outOfView === 'upstream' && state === 'silent') return t('copies:state.upstreamCutOff');
  return t(`copies:state.${state}`, { count: Math.max(Number(lag ?? 0), waiting.least) });
}

export function backlogText(t: Translate, backlog: Backlog): string {
  if (backlog === null) return t('copies:unknown');
  return backlog.kind === 'counted'
    ? formatCount(backlog.count)
    : t(`copies:${backlog.kind}`, { amount: backlog.count });
}

export function skippedText(t: Translate, { least, most }: Bounds): string {
  if (least === most) return formatCount(least);
  if (least > 0) return t('copies:atLeast', { amount: least });
  return t(most === Infinity ? 'copies:unknown' : 'copies:noneFound');
}

export function timeLeftText(t: Translate, { forecast, state }: CopyBalance): string {
  if (forecast === null) return ['even', 'behind', 'unverified'].includes(state) ? unknownText : t('copies:unknown');
  if (forecast.loss === null) return t('copies:noLossInSight');
  return forecast.loss.left === 0 ? t('copies:now') : t('copies:inAbout', { time: formatDuration(forecast.loss.left) });
}

export function siteText(t: Translate, site: string): string {
  return site === '' ? t('copies:unnamedSite') : literal(site);
}
