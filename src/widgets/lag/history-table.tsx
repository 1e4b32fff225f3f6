import type { SampleStep, SampleWindow } from '#domain/cluster/lag/sample.ts';
import { formatCount } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import type { NamedColumn } from '#ui/data-table/column.ts';
import { TableTools } from '#ui/data-table/table-tools.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';

export interface HistoryTableProps {
  readonly caption: string;
  readonly labels: readonly string[];
  /** Each series' value for each step. */
  readonly steps: readonly (readonly SampleStep[])[];
  readonly window: SampleWindow;
  /** The current time. Later steps are omitted. */
  readonly until: number;
}

interface Sample {
  readonly label: string;
  readonly from: number;
  readonly to: number;
  readonly step: SampleStep | undefined;
}

/** A file has one row for each replica and step, so that its keys do not depend on names. */
const exported: readonly NamedColumn<Sample>[] = [
  {
    id: 'sample',
    header: '',
    value: {
      replica: ({ label }) => label,
      from: ({ from }) => exportedTime(from),
      to: ({ to }) => exportedTime(to),
      peak_messages_behind: ({ step }) => step?.peak ?? null,
      has_gap: ({ step }) => step === undefined || step.peak === null || step.hasGap,
    },
  },
];

/** The chart as a table: each replica's peak lag per step, and where it was unknown. */
export function HistoryTable({ caption, labels, steps, window, until }: HistoryTableProps) {
  const { t } = useTranslation();
  const width = (window.to - window.from) / window.steps;
  const rows = Array.from({ length: window.steps }, (_, index) => ({ index, from: window.from + index * width }))
    .filter(({ from }) => from < until)
    .toReversed();
  const samples = rows.flatMap(({ index, from }) =>
    labels.map((label, which): Sample => ({
      label,
      from,
      to: Math.min(from + width, until),
      step: steps[which]?.[index],
    })),
  );
  return (
    <>
      <TableTools name="lag-history" label={caption} rows={samples} columns={exported} defaults={null} />
      <table className="type-small w-full border-collapse text-right whitespace-nowrap">
        <caption className="sr-only">{caption}</caption>
        <thead>
          <tr className="border-b border-line">
            <th scope="col" className="type-label px-3 py-1.5 text-left text-text-3">
              {t('lag:history.time')}
            </th>
            {labels.map((label) => (
              <th key={label} scope="col" className="type-strong px-3 py-1.5">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ index, from }) => (
            <tr key={from} className="border-b border-line last:border-b-0">
              <th scope="row" className="type-mono px-3 py-1 text-left text-text-3">
                {formatClock(from)}–{formatClock(Math.min(from + width, until))}
              </th>
              {labels.map((label, which) => (
                <td key={label} className="px-3 py-1">
                  {cell(t, steps[which]?.[index])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function cell(t: Translate, step: SampleStep | undefined) {
  if (!step || step.peak === null) return <span className="text-unknown-ink">{t('lag:history.unknown')}</span>;
  return (
    <>
      {formatCount(step.peak)}
      {step.hasGap && <span className="text-unknown-ink"> · {t('lag:history.partly')}</span>}
    </>
  );
}
