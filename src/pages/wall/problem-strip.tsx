import { clsx } from 'clsx';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { incidentTone } from '#widgets/findings/incident-text.ts';
import { WallHeadline } from './wall-headline.tsx';
import { WallMark } from './wall-mark.tsx';

/** Keeps an early warning, or a problem that someone has acknowledged, above every page. */
export function ProblemStrip({ problems: [worst, ...others] }: { readonly problems: readonly Incident[] }) {
  const { t } = useTranslation();
  if (worst === undefined) return null;
  const tone = incidentTone(worst, true);
  const isWarning = tone === 'busy';
  return (
    <p
      data-testid="wall-problem"
      className={clsx('mt-3 flex items-center gap-3 px-8 py-2', isWarning ? 'bg-busy-tint' : 'wall-amber')}
    >
      <WallMark tone={tone} isPlain={!isWarning} />
      <WallHeadline finding={leadFinding(worst)} />
      <span className="ml-auto max-w-1/3 shrink-0 text-right">
        {joinFacts([
          worst.triage === null ? '' : t('wall:acknowledged'),
          others.length === 0 ? '' : t('incidents:more', { count: others.length }),
        ])}
      </span>
    </p>
  );
}
