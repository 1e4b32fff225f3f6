import { useState } from 'react';
import { lengthOf } from '#domain/messages/reading/deleted.ts';
import type { DeletedMap, StreamFacts } from '#domain/messages/reading/messages.ts';
import { add, approximate, subtract, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { formatCount } from '#text/format.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { RangeStrip } from '#widgets/range-strip.tsx';

interface RangePanelProps {
  readonly stream: StreamKey;
  readonly state: StreamFacts;
  /** The first message in the list; `null` if it is empty. */
  readonly at: Count | null;
  readonly onJump: (seq: Count) => void;
}

/** Number of slider steps between the first and last sequence. */
const steps = 1000;
/** How often the deleted ranges are refetched, in ms. The list can be long. */
const refreshIntervalMs = 30_000;

/** Shows the stream's sequence range and its deleted parts, with a slider to jump to any sequence. */
export function RangePanel({ stream, state, at, onJump }: RangePanelProps) {
  const { t } = useTranslation();
  const answer = useAccountQuery('deleted', { stream }, { every: refreshIntervalMs });
  const known = state.deleted > 0 && answer?.ok === true ? answer.value : null;
  const lost = answer?.ok === true ? (answer.value.lost ?? 0) : 0;
  if (state.messages === 0 && state.deleted === 0 && lost === 0) return null;
  const span = subtract(state.lastSeq, state.firstSeq);
  const seqAt = (step: number) => add(state.firstSeq, shareOf(span, step));
  const stepOf = (seq: Count) =>
    Math.round((approximate(subtract(seq, state.firstSeq)) / Math.max(approximate(span), 1)) * steps);
  return (
    <section
      aria-label={t('messages:range.title')}
      data-testid="range"
      className="ml-auto flex flex-wrap items-center justify-end gap-x-3"
    >
      <div className="flex items-center gap-2">
        {formatCount(state.firstSeq)}
        <div className="w-[14cqw] min-w-24">
          <RangeStrip
            bins={known?.map.kind === 'listed' ? known.map.bins : []}
            step={Math.min(Math.max(stepOf(at ?? state.lastSeq), 0), steps)}
            steps={steps}
            label={t('messages:range.goTo')}
            formatStep={(step) => formatCount(seqAt(step))}
            onGo={(step) => onJump(seqAt(step))}
          />
        </div>
        {formatCount(state.lastSeq)}
      </div>
      {state.deleted > 0 && <span>{t('messages:deleted', { count: state.deleted })}</span>}
      {lost > 0 && <span className="text-crit-ink">{t('messages:range.lost', { count: lost })}</span>}
      {known !== null && <Ranges known={known} onJump={onJump} />}
    </section>
  );
}

function shareOf(span: Count, step: number): Count {
  return typeof span === 'bigint' ? (span * BigInt(step)) / BigInt(steps) : Math.floor((span * step) / steps);
}

/** Lists the deleted ranges as buttons to jump to. */
function Ranges({ known, onJump }: { readonly known: DeletedMap; readonly onJump: (seq: Count) => void }) {
  const { t } = useTranslation();
  const [isOpen, open] = useState(false);
  if (known.map.kind !== 'listed') return null;
  const { ranges, rangeCount } = known.map;
  return (
    <>
      <Button size="small" look="quiet" className="-my-1" aria-expanded={isOpen} onClick={() => open(!isOpen)}>
        {t('messages:range.ranges', { count: rangeCount })}
      </Button>
      {isOpen && (
        <span className="flex max-h-32 basis-full flex-wrap gap-1 overflow-y-auto">
          {ranges.map((range) => (
            <Button key={String(range.from)} size="small" onClick={() => onJump(range.from)}>
              {range.from === range.to
                ? formatCount(range.from)
                : t('messages:range.item', { first: range.from, last: range.to, length: lengthOf(range) })}
            </Button>
          ))}
          {rangeCount > ranges.length && <span className="self-center">{t('messages:range.longest')}</span>}
        </span>
      )}
    </>
  );
}
