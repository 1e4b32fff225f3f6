import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import type { LoadProgress, Summary } from '#domain/cluster/model/summary.ts';
import type { ConnectionState, RequestKind } from '#domain/replies/observation.ts';
import { formatShare } from '#text/format.ts';
import { formatClock, formatList, formatNumber } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { Chip } from '#ui/chip.tsx';
import { MarkExportsPartial } from '#ui/data-table/table-context.ts';
import { Tooltip } from '#ui/tooltip.tsx';
import { useTranslation } from '#ui/translate.ts';

export interface PartialChipProps {
  /** `null` before the first model. */
  readonly cluster: {
    readonly link: ConnectionState;
    readonly rounds: readonly RoundModel[];
    readonly summary: Pick<Summary, 'reading'>;
  } | null;
  /** The requests that the adjacent figures come from. The latest round of any of them decides. */
  readonly of: readonly RequestKind[];
}

/**
 * Marks figures from a poll in which some known servers did not respond or could not be decoded. Shows the loading
 * progress instead until all accounts have been queried.
 */
export function PartialChip({ cluster, of }: PartialChipProps) {
  const { t } = useTranslation();
  const reading = cluster?.link === 'live' && of.includes('placement') ? cluster.summary.reading : null;
  if (reading !== null) return <ReadingChip reading={reading} />;
  // While disconnected all data is stale, and the shell already says so.
  const round = cluster?.link === 'live' ? latest(cluster.rounds, of) : null;
  if (round === null || round.interrupted) return null;
  const unread = [...new Set(round.undecodable.map(({ server }) => server ?? '?'))];
  if (round.unresponsive.length + unread.length === 0) return null;
  const have = round.answered.filter((name) => !unread.includes(name)).length;
  const tooltipLines = [
    ...(round.unresponsive.length === 0
      ? []
      : [t('model:partial.silent', { time: formatClock(round.endedAt), names: listed(round.unresponsive) })]),
    ...(unread.length === 0 ? [] : [t('model:partial.unread', { names: listed(unread) })]),
    t('model:partial.rest'),
  ];
  return (
    <Tooltip text={tooltipLines.join('\n')}>
      <span data-testid="partial" data-state="unknown" data-as-of={round.endedAt} className="inline-flex">
        <Chip tone="unknown" className="normal-case">
          {t('model:partial.chip', { have, of: round.expected })}
        </Chip>
        <MarkExportsPartial />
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
          {of === null ? t('model:reading.uncounted') : t('model:reading.chip', { share: formatShare(read / of) })}
        </Chip>
        <MarkExportsPartial />
      </span>
    </Tooltip>
  );
}

function latest(rounds: readonly RoundModel[], of: readonly RequestKind[]): RoundModel | null {
  return rounds.filter(({ request }) => of.includes(request)).toSorted((a, b) => b.endedAt - a.endedAt)[0] ?? null;
}

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 8;

function listed(names: readonly string[]): string {
  const rest = names.length - maxNamesShown;
  const shown = names.slice(0, maxNamesShown).map((name) => fullName(name));
  return formatList(rest > 0 ? [...shown, `+${formatNumber(rest)}`] : shown, 'comma');
}
