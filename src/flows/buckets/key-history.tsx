import { clsx } from 'clsx';
import { useMemo, type ReactNode } from 'react';
import type { KeyEntry } from '#domain/buckets/buckets.ts';
import { jsonLines } from '#domain/messages/bodies/json-lines.ts';
import { lineDifference } from '#domain/messages/bodies/line-difference.ts';
import { lineText } from '#domain/messages/bodies/lines.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { withoutComma } from '#widgets/messages/difference-view.tsx';

interface KeyHistoryProps {
  /** Newest first. */
  readonly entries: readonly KeyEntry[];
  readonly selected: KeyEntry;
  readonly onSelect: (entry: KeyEntry) => void;
  /** Shown on the selected revision. */
  readonly action: ReactNode;
}

/** The revisions of a key as a timeline. */
export function KeyHistory({ entries, selected, onSelect, action }: KeyHistoryProps) {
  const { t } = useTranslation();
  const changes = useMemo(() => entries.map((entry, at) => describeChange(t, entry, entries[at + 1])), [t, entries]);
  return (
    <ol aria-label={t('buckets:keys.history')} className="max-h-44 overflow-y-auto">
      {entries.map((entry, at) => (
        <li
          key={String(entry.revision)}
          data-testid="key-revision"
          className={clsx(
            'group/revision flex items-center gap-2 rounded-control pr-1',
            entry === selected ? 'bg-accent-tint' : 'hover:bg-raised',
          )}
        >
          <button
            type="button"
            aria-pressed={entry === selected}
            onClick={() => onSelect(entry)}
            className="flex min-h-8 min-w-0 flex-1 items-stretch gap-2 pl-2 text-left focus-visible:focus-ring-inset"
          >
            <span aria-hidden className="flex w-2.5 shrink-0 flex-col items-center gap-0.5">
              <span className="w-px flex-1 bg-line-strong group-first/revision:invisible" />
              <span
                className={clsx(
                  'w-2 border',
                  entry.operation === 'put' && 'h-2 rounded-full',
                  entry === selected || at === 0 ? 'border-accent bg-accent' : 'border-line-strong',
                )}
              />
              <span className="w-px flex-1 bg-line-strong group-last/revision:invisible" />
            </span>
            <span className="flex min-w-0 flex-wrap items-center gap-x-3 py-1">
              <span className="type-strong min-w-20">
                {t('buckets:keys.numbered', { revision: formatCount(entry.revision) })}
              </span>{' '}
              <span className="type-small text-text-2" title={formatExact(entry.at)}>
                {formatMoment(entry.at)}
              </span>{' '}
              <span className="type-small text-text-2">{changes[at]}</span>
            </span>
          </button>
          {at === 0 ? (
            <span className="type-small pr-1 text-text-2">{t('buckets:keys.current')}</span>
          ) : (
            entry === selected && action
          )}
        </li>
      ))}
    </ol>
  );
}

/** Up to 64 pairs are compared at once, so only small ones are (bytes). */
const maxComparedBytes = 4096;

function describeChange(t: Translate, entry: KeyEntry, before: KeyEntry | undefined): string {
  if (entry.operation !== 'put') return t(`buckets:keys.operation.${entry.operation}`);
  if (before !== undefined && before.operation !== 'put') return t('buckets:keys.createdAgain');
  const [earlier, later] = [before && linesOf(before), linesOf(entry)];
  if (!earlier || later === null) return formatBytes(entry.size);
  const count = lineDifference(earlier, later).filter(({ isSame }) => !isSame).length;
  // The lines of JSON leave its layout out.
  return count === 0 && entry.size !== before?.size
    ? formatBytes(entry.size)
    : t('buckets:keys.linesChanged', { count });
}

function linesOf({ value, isOmitted }: KeyEntry): readonly string[] | null {
  const text = isOmitted || value.length > maxComparedBytes ? null : textOf(value);
  return text === null ? null : (jsonLines(text)?.map(lineText).map(withoutComma) ?? text.split('\n'));
}
