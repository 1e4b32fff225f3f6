import { clsx } from 'clsx';
import { copyMark } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { SitePair } from '#domain/cluster/balance/copies/site-pairs.ts';
import { formatRateParts, joinValueAndUnit } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { backlogText, copyStateText, siteText, skippedText, timeLeftText } from './copy-text.ts';
import { lineStyles } from './line-styles.ts';

interface SiteDiagramProps {
  /** The worst first. */
  readonly pairs: readonly SitePair[];
  readonly selected: string;
  readonly onSelect: (key: string) => void;
}

/** More pairs of sites than this are only counted. They are all in the table. */
const maxDrawn = 8;

/** Draws an arrow from each site that is copied to the site that copies it, with what flows and what waits. */
export function SiteDiagram({ pairs, selected, onSelect }: SiteDiagramProps) {
  const { t } = useTranslation();
  const rest = pairs.slice(maxDrawn);
  const troubled = rest.filter(({ worst }) => worst.state !== 'even' && worst.state !== 'unverified').length;
  return (
    <div className="flex flex-col p-2">
      <ul>
        {pairs.slice(0, maxDrawn).map((pair) => (
          <li key={pair.key}>
            <Arrow pair={pair} isSelected={pair.key === selected} onSelect={onSelect} />
          </li>
        ))}
      </ul>
      {rest.length > 0 && (
        <p data-testid="more-sites" className="px-2 pt-2 pb-1 text-text-2">
          {t(troubled === 0 ? 'copies:morePairs' : 'copies:moreTroubledPairs', { count: rest.length, troubled })}
        </p>
      )}
    </div>
  );
}

interface ArrowProps extends Pick<SiteDiagramProps, 'onSelect'> {
  readonly pair: SitePair;
  readonly isSelected: boolean;
}

function Arrow({ pair, isSelected, onSelect }: ArrowProps) {
  const { t } = useTranslation();
  const { worst, count, rate, waiting, skipped } = pair;
  const mark = copyMark[worst.state];
  const figures = [
    t('copies:flowCount', { count }),
    ...(rate === null ? [] : [joinValueAndUnit(formatRateParts(rate))]),
    ...(waiting?.count === 0 ? [] : [t('copies:waitingFact', { amount: backlogText(t, waiting) })]),
  ];
  const losses = [
    ...(worst.forecast?.loss ? [t('copies:timeLeftFact', { time: timeLeftText(t, worst) })] : []),
    ...(skipped.least > 0 ? [t('copies:skippedFact', { amount: skippedText(t, skipped) })] : []),
  ];
  return (
    <button
      type="button"
      aria-pressed={isSelected}
      data-testid="site-pair"
      data-state={worst.state}
      onClick={() => onSelect(isSelected ? '' : pair.key)}
      className={clsx(
        'grid w-full cursor-pointer grid-cols-[minmax(0,1fr)_minmax(0,2.2fr)_minmax(0,1fr)] items-center rounded px-2 py-1.5',
        '@4xl:grid-cols-[11rem_minmax(0,1fr)_11rem]',
        isSelected ? 'bg-accent-tint' : 'hover:bg-accent-tint/50',
      )}
    >
      <Site name={pair.from} isCutOff={worst.outOfView === 'upstream'} />
      <span className="flex min-w-0 flex-col">
        <span className="flex flex-wrap items-center justify-center gap-x-4 px-2">
          <Status mark={mark} word={copyStateText(t, worst)} />
          {losses.length > 0 && <span className="font-medium text-warn-ink">{joinFacts(losses)}</span>}
        </span>
        <svg aria-hidden className="h-2 w-full overflow-visible">
          <line x1="0" y1="4" x2="100%" y2="4" strokeWidth={2} className={lineStyles[mark]} />
          <svg x="100%" className="overflow-visible">
            <path d="M0 4 l-8 -4 v8 z" className="fill-text-2" />
          </svg>
        </svg>
        <span className="type-small px-2 text-text-2">{joinFacts(figures)}</span>
      </span>
      <Site name={pair.to} isCutOff={worst.outOfView === 'stream'} />
    </button>
  );
}

function Site({ name, isCutOff }: { readonly name: string; readonly isCutOff: boolean }) {
  const { t } = useTranslation();
  return (
    <span
      className={clsx(
        'type-strong block min-w-0 rounded border bg-canvas px-2 py-1.5 text-left',
        isCutOff ? 'border-dashed border-crit text-crit-ink' : 'border-line-strong',
      )}
    >
      {name === '' ? siteText(t, name) : <Name text={name} />}
    </span>
  );
}
