import { clsx } from 'clsx';
import { useId, useState, type KeyboardEvent } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { filtersFor, type Filter, type FilterContext, type RefusedField } from './filters.ts';
import { positionOf, type RangeSide } from './position.ts';
import { SearchBox } from './search-box.tsx';

interface FilterBarProps extends Pick<FilterContext, 'subjects' | 'held'> {
  readonly account: AccountId;
  readonly filters: readonly Filter[];
  /** The end that a sequence or a date most likely means. */
  readonly start: RangeSide;
  /** Replaces the filter of its kind. */
  readonly onFilter: (filter: Filter) => void;
  readonly onRemove: (kind: Filter['kind']) => void;
}

/** One field for subject, text, field and range. It offers each meaning of what is typed, and Enter takes the likeliest. */
export function FilterBar({ account, subjects, held, filters, start, onFilter, onRemove }: FilterBarProps) {
  const { t } = useTranslation();
  const id = useId();
  const schemas = useSchemas(account);
  const [text, setText] = useState('');
  /** The label of the option that the user has moved to, or of the chip that is edited. */
  const [wanted, setWanted] = useState<string | null>(null);
  const [hasFocus, setFocus] = useState(false);
  const subject = filters.find(({ kind }) => kind === 'subject')?.text ?? '';
  const options = hasFocus ? filtersFor(text, { subjects, held, subject, start, schemas, now: currentTime() }) : [];
  const active = Math.max(
    options.findIndex((option) => labelOf(t, option) === wanted),
    0,
  );
  const type = (typed: string) => {
    setText(typed);
    if (typed === '') setWanted(null);
  };
  const take = (option: Filter | RefusedField | undefined) => {
    if (option === undefined || option.kind === 'refused') return;
    onFilter(option);
    type('');
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (text.trim() === '' || (step === 0 && event.key !== 'Enter')) return;
    event.preventDefault();
    const next = (active + step + options.length) % options.length;
    const option = options[next];
    if (step === 0) take(option);
    else if (option !== undefined) {
      setWanted(labelOf(t, option));
      document.getElementById(`${id}-${String(next)}`)?.scrollIntoView({ block: 'nearest' });
    }
  };
  const isOpen = options.length > 0;
  return (
    <SearchBox
      role="combobox"
      aria-label={t('messages:find.label')}
      aria-autocomplete="list"
      aria-expanded={isOpen}
      aria-controls={isOpen ? id : undefined}
      aria-activedescendant={isOpen ? `${id}-${String(active)}` : undefined}
      placeholder={t(held === 'several' ? 'messages:all.hint' : 'messages:find.hint')}
      value={text}
      onValue={type}
      onKeyDown={onKeyDown}
      onFocus={() => setFocus(true)}
      // The options stay while the user looks something up in another window.
      onBlur={({ target }) => setFocus(document.activeElement === target)}
      chips={filters.map((filter) => ({
        label: labelOf(t, filter),
        value: valueOf(t, filter),
        onRemove: () => onRemove(filter.kind),
        onEdit: () => {
          setText(filter.kind === 'subject' ? literal(filter.text) : filter.text);
          setWanted(labelOf(t, filter));
        },
      }))}
    >
      {hasFocus && text.trim() !== '' && (
        <div
          // The field keeps the focus.
          onMouseDown={(event) => event.preventDefault()}
          className="absolute inset-x-0 top-full z-20 mt-1 rounded-panel border border-line-strong bg-panel p-1 shadow-overlay"
        >
          {isOpen && (
            <ul id={id} role="listbox" aria-label={t('messages:find.label')} className="max-h-72 overflow-y-auto">
              {options.map((option, at) => (
                <li
                  key={labelOf(t, option)}
                  id={`${id}-${String(at)}`}
                  role="option"
                  aria-selected={at === active}
                  aria-disabled={option.kind === 'refused'}
                  onClick={() => take(option)}
                  className={clsx(
                    'flex min-h-7 cursor-pointer flex-wrap items-center gap-x-3 rounded-control px-2 py-1 hover:bg-raised pointer-coarse:min-h-10',
                    at === active && 'bg-accent-tint',
                  )}
                >
                  <span className="min-w-24 wrap-anywhere text-text-2">{labelOf(t, option)}</span>{' '}
                  {option.kind === 'refused' ? (
                    <span className="min-w-0 wrap-anywhere text-warn-ink">{describeFault(t, option)}</span>
                  ) : (
                    <bdi className="type-mono min-w-0 truncate">{valueOf(t, option)}</bdi>
                  )}
                </li>
              ))}
            </ul>
          )}
          {text.length > maxSearchTextLength && (
            <p role="alert" className="px-2 py-1 text-warn-ink">
              {t('messages:find.tooLong', { max: maxSearchTextLength })}
            </p>
          )}
        </div>
      )}
    </SearchBox>
  );
}

function labelOf(t: Translate, filter: Filter | RefusedField): string {
  if (filter.kind === 'text') return t(filter.matchCase ? 'messages:find.exact' : 'messages:find.text');
  if (filter.kind === 'subject') return t('messages:subject');
  if (filter.kind !== 'field' && filter.kind !== 'refused') return t(`messages:find.${filter.kind}`);
  if (filter.type === null) return t('messages:find.field');
  return t('messages:find.fieldOf', {
    type: literal(filter.type || 'Protobuf'),
  });
}

function valueOf(t: Translate, { kind, text }: Filter): string {
  const position = kind === 'first' || kind === 'last' ? positionOf(text, 0) : null;
  if (position === null) return literal(text);
  if (position.kind === 'sequence') return formatCount(position.seq);
  return position.isAge ? t('model:ago', { age: text.replace(/ ago$/, '') }) : formatMoment(position.time);
}

function describeFault(t: Translate, { fault: { kind, name, known } }: RefusedField): string {
  return t(`messages:find.fault.${kind}`, { name: literal(name), known: shorten(literal(known.join(', ')), 200) });
}
