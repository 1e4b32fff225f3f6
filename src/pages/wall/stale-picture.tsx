import { joinFacts } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { formatWhen } from '#widgets/days.tsx';
import type { Liveness } from '#widgets/wall/liveness.ts';
import { ServerRates } from './server-list.tsx';
import { Verdict } from './verdict.tsx';
import { Clock, ClusterName } from './wall-head.tsx';

/** What the wall said when it was last live. */
export interface LastState {
  readonly verdict: string;
  /** The worst problem; empty without one. */
  readonly problem: string;
}

interface StalePictureProps {
  readonly liveness: Extract<Liveness, { readonly state: 'stale' }>;
  readonly last: LastState | null;
}

export function StalePicture({ liveness: { asOf, reason }, last }: StalePictureProps) {
  const { t } = useTranslation();
  return (
    <>
      <p data-testid="wall-not-live" className="wall-figure wall-amber px-8 py-8">
        {t('wall:notLive', { time: formatWhen(asOf, useNow()) })}
      </p>
      <div className="wall-hatched flex min-h-0 flex-1 flex-col gap-7 px-8 py-6 text-text-2">
        <div className="flex min-h-0 flex-1 gap-8 portrait:flex-col">
          <div className="min-w-0 landscape:flex-1">
            <Verdict tone="unknown" word={t('overview:verdict.unknown')} />
            <p data-testid="wall-detail" className="wall-lead line-clamp-3 wrap-anywhere">
              {last && t('wall:lastState', { state: joinFacts([last.verdict, last.problem]) })}
            </p>
          </div>
          <ServerRates isLive={false} />
        </div>
        <footer className="wall-name flex items-end gap-x-6 portrait:flex-wrap">
          <p
            data-testid="wall-reason"
            className="line-clamp-3 font-normal text-text portrait:basis-full landscape:flex-1"
          >
            {reason}
          </p>
          <ClusterName />
          <span className="ml-auto">
            <Clock />
          </span>
        </footer>
      </div>
    </>
  );
}
