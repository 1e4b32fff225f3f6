import { Sparkline } from '#ui/time-chart/sparkline.tsx';
import { useTranslation } from '#ui/translate.ts';
import { formatRateAmount } from '#pages/wall/format-rate.ts';
import { ServerRates } from '#pages/wall/server-list.tsx';
import { Verdict } from '#pages/wall/verdict.tsx';
import type { WallPageProps } from './page-layout.tsx';
import { useClusterTrend } from './use-cluster-trend.ts';

export function VerdictPage({ cluster: { summary }, headline }: WallPageProps) {
  const { t } = useTranslation();
  const { trend, period } = useClusterTrend();
  const rate = trend?.lines.rate;
  const isAllAvailable = headline.mark === 'ok' && summary.streams > 0 && summary.listing === undefined;
  return (
    <>
      <div className="flex flex-1 gap-8 px-8 pt-6 pb-5 portrait:flex-col">
        <div className="min-w-0 landscape:flex-1">
          <Verdict tone={headline.mark} word={headline.verdict} />
          <p
            data-testid="wall-detail"
            className="wall-lead line-clamp-3 text-text-2 wrap-anywhere portrait:line-clamp-5"
          >
            {isAllAvailable ? t('wall:available', { streams: summary.streams }) : headline.reason}
          </p>
        </div>
        <ServerRates />
      </div>
      <p className="flex flex-wrap items-baseline gap-x-3 px-8 text-text-2">
        <span className="wall-figure text-text">{formatRateAmount(rate?.latest ?? null)}</span>
        <span className="wall-name font-normal">{t('wall:perSecond')}</span>
        <span className="ml-auto">{period}</span>
      </p>
      <Sparkline values={rate?.values ?? []} className="wall-chart mt-2 h-[23%]" />
    </>
  );
}
