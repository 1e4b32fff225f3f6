import type { TimeRange, TrendRange } from '#domain/cluster/trends/trend.ts';
import type { Period } from '#lib/period.ts';
import { formatClock, formatDay, formatMinute, formatZone, isUtcShown } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { Button } from '#ui/button.tsx';
import { Popover } from '#ui/popover.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { isSameDay } from '#widgets/days.tsx';
import { PeriodForm } from './period-form.tsx';

export interface RangeSwitchProps {
  /** `null`: all that is kept. */
  readonly range: TimeRange | null;
  readonly presets: readonly TrendRange[];
  readonly offersAll?: boolean;
  readonly onRange: (range: TimeRange | null) => void;
}

/** Chooses a time up to now, or a typed period. */
export function RangeSwitch({ range, presets, offersAll = false, onRange }: RangeSwitchProps) {
  const { t } = useTranslation();
  const options = [...presets, ...(offersAll ? (['all'] as const) : [])].map((id) => ({
    id,
    label: t(`trends:range.${id}`),
  }));
  const period = typeof range === 'string' ? null : range;
  return (
    <div className="flex flex-wrap justify-end gap-1">
      <Segmented
        label={t('trends:range.label')}
        current={typeof range === 'string' ? range : period ? null : 'all'}
        options={options}
        onChoose={(id) => onRange(id === 'all' ? null : id)}
      />
      <Popover
        label={t('trends:period.title')}
        align="right"
        onOpened={(popover) => popover.querySelector('input')?.focus()}
        trigger={(attributes) => (
          <Button size="small" look={period ? 'normal' : 'quiet'} data-testid="period" {...attributes}>
            {period ? periodText(t, period) : t(isUtcShown() ? 'trends:period.openUtc' : 'trends:period.open')}
          </Button>
        )}
      >
        {(close) => (
          <PeriodForm
            period={period}
            onPeriod={(next) => {
              close();
              onRange(next);
            }}
          />
        )}
      </Popover>
    </div>
  );
}

function periodText(t: Translate, { from, to }: Period): string {
  const clock = to - from < 600_000 ? formatClock : formatMinute;
  const end = isSameDay(from, to)
    ? clock(to)
    : `${formatDay(to).replace(formatDay(from).slice(0, 5), '')} ${clock(to)}`;
  return t('audit:incident.period', { from: `${formatDay(from)} ${clock(from)}`, to: `${end} ${formatZone(to)}` });
}
