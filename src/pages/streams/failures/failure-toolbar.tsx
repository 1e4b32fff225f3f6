import { X } from 'lucide-react';
import { failureStates } from '#domain/cluster/model/failure-state.ts';
import { type FailureListing, failureGroupings, totalOf } from '#domain/failures/listing.ts';
import { useFlows } from '#state/flows.tsx';
import { formatCount } from '#text/format.ts';
import { shorten } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeNarrowing } from './failure-groups.tsx';
import type { FailureView } from './use-failure-view.ts';

interface FailureToolbarProps {
  readonly view: FailureView;
  readonly listing: FailureListing;
  readonly hasConsumer: boolean;
}

/** Counts the messages in each state, and narrows, searches and groups the list. */
export function FailureToolbar({ view: { choices, choose }, listing, hasConsumer }: FailureToolbarProps) {
  const { t } = useTranslation();
  const mayRead = useFlows().FailedMessageDialog !== undefined;
  const { state, narrowing, groupBy, text } = choices;
  const states = failureStates.filter((one) => one === state || listing.states[one] > 0);
  const groupings = failureGroupings.filter((one) => (one === 'consumer' ? hasConsumer : mayRead));
  const counted = (word: string, count: number) => withLabel(word, formatCount(count));
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-2 border-b border-line px-3 py-2">
      <Segmented
        label={t('streams:state')}
        current={state ?? 'all'}
        options={[
          { id: 'all' as const, label: counted(t('failures:all'), totalOf(listing.states)) },
          ...states.map((id) => ({ id, label: counted(t(`failures:state.${id}`), listing.states[id]) })),
        ]}
        onChoose={(id) => choose({ state: id === 'all' ? null : id })}
      />
      {failureGroupings.flatMap((by) => {
        const { [by]: value, ...rest } = narrowing;
        if (value === undefined) return [];
        const name = shorten(describeNarrowing(t, { [by]: value }), 40);
        return (
          <Button
            key={by}
            size="small"
            aria-label={t('failures:widen', { name })}
            onClick={() => choose({ narrowing: rest })}
          >
            <bdi>{name}</bdi>
            <X size={12} aria-hidden />
          </Button>
        );
      })}
      <div className="ml-auto flex max-w-full flex-wrap items-center gap-2">
        {mayRead && (
          <FilterField label={t('failures:search')} value={text} onValue={(typed) => choose({ text: typed })} />
        )}
        {groupings.length > 0 && (
          <Select
            label={t('failures:grouping')}
            labelHidden
            value={groupBy ?? ''}
            options={[
              { value: '' as const, label: t('failures:groupBy.none') },
              ...groupings.map((value) => ({ value, label: t(`failures:groupBy.${value}`) })),
            ]}
            onValue={(value) => choose({ groupBy: value === '' ? null : value })}
          />
        )}
      </div>
    </div>
  );
}
