import type { RoundModel } from '../domain/cluster/model/cluster-model';
import type { LoadProgress, Summary } from '../domain/cluster/model/summary';
import type { ConnectionState, RequestKind } from '../domain/replies/observation';
import { Chip } from '../ui/chip';
import { formatClock, formatList, formatNumber } from '../ui/locale';
import { Tooltip } from '../ui/tooltip';
import { useTranslation } from '../ui/translate';
import { formatShare } from './format';
import { literal, shorten } from './literal';

export interface PartialChipProps {
  /** `null` before the first picture. */
  readonly cluster: {
    readonly link: ConnectionState;
    readonly rounds: readonly RoundModel[];
    readonly summary: Pick<Summary, 'reading'>;
  } | null;
  /** Requests that what stands beside it is counted from; the latest round of any of them tells. */
  readonly of: readonly RequestKind[];
}

/**
 * "Partial: 4 of 5", beside whatever was counted from a round that not every known server answered readably; "Reading streams:
 * 54%" while not every account has been asked.
 */
export function PartialChip({ cluster, of }: PartialChipProps) {
  const { t } = useTranslation();
  const reading = cluster?.link === 'live' && of.includes('placement') ? cluster.summary.reading : null;
  if (reading !== null) return <ReadingChip reading={reading} />;
  // While the link is down nothing is of now, and the frame says so.
  const round = cluster?.link === 'live' ? latest(cluster.rounds, of) : null;
  if (round === null || round.interrupted) return null;
  const unread = [...new Set(round.undecodable.map(({ server }) => server ?? '?'))];
  if (round.silent.length + unread.length === 0) return null;
  const have = round.answered.filter((name) => !unread.includes(name)).length;
  const tooltipLines = [
    ...(round.silent.length === 0
      ? []
      : [t('model:partial.silent', { time: formatClock(round.endedAt), names: listed(round.silent) })]),
    ...(unread.length === 0 ? [] : [t('model:partial.unread', { names: listed(unread) })]),
    t('model:partial.rest'),
  ];
  return (
    <Tooltip text={tooltipLines.join('\n')}>
      <span data-testid="partial" data-state="unknown" data-as-of={round.endedAt} className="inline-flex">
        <Chip tone="unknown" className="normal-case">
          {t('model:partial.chip', { have, of: round.expected })}
        </Chip>
      </span>
    </Tooltip>
  );
}

function ReadingChip({ reading: { read, of } }: { readonly reading: LoadProgress }) {
  const { t } = useTranslation();
  return (
    <Tooltip text={t('model:reading.rest')}>
      <span data-testid="reading" data-state="unknown" data-read={read} data-of={of} className="inline-flex">
        <Chip tone="unknown" className="normal-case">
          {t('model:reading.chip', { share: formatShare(of === 0 ? 0 : read / of) })}
        </Chip>
      </span>
    </Tooltip>
  );
}

function latest(rounds: readonly RoundModel[], of: readonly RequestKind[]): RoundModel | null {
  return rounds.filter(({ request }) => of.includes(request)).toSorted((a, b) => b.endedAt - a.endedAt)[0] ?? null;
}

/** Names written out before the rest is counted. */
const maxNamesShown = 8;

function listed(names: readonly string[]): string {
  const rest = names.length - maxNamesShown;
  const shown = names.slice(0, maxNamesShown).map((name) => shorten(literal(name), 40));
  return formatList(rest > 0 ? [...shown, `+${formatNumber(rest)}`] : shown, 'comma');
}
