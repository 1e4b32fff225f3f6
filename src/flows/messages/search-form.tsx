import { useReplay } from './use-replay.ts';
import { useState } from 'react';
import { rangeCost, type RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { SequenceRange, StreamFacts } from '#domain/messages/reading/messages.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { Button } from '#ui/button.tsx';
import { CheckField } from '#ui/choice-field.tsx';
import { TextField } from '#ui/field.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import type { RangeSide } from './position.ts';
import type { SaveRequest } from './save-run.tsx';
import type { SearchRequest } from './search-run.tsx';
import { SearchTermFields } from './search-term-fields.tsx';
import type { PageLoadError } from './use-paged.ts';
import { useRange } from './use-range.ts';
import { useSearchTerms } from './use-search-terms.ts';

interface SearchFormProps {
  readonly stream: StreamKey;
  readonly filter: string;
  readonly state: StreamFacts;
  /** The last request for the state has failed. */
  readonly isStale: boolean;
  readonly onSearch: (request: SearchRequest) => void;
  readonly onSave: (request: SaveRequest) => void;
}

/** What to find, the range, and how much reading that range takes. */
export function SearchForm(props: SearchFormProps) {
  const { stream, filter, state, isStale, onSearch, onSave } = props;
  const { t } = useTranslation();
  const draft = useSearchTerms(streamPlace(stream).account, filter);
  const { terms } = draft;
  const { ends, isReversed, isValid, preview, current } = useRange(stream, state);
  const replay = useReplay();
  const [starting, setStarting] = useState<'asking' | PageLoadError | null>(null);
  const start = async (run: (range: RangeArgs) => void) => {
    if (starting === 'asking') return;
    setStarting('asking');
    const range = await current();
    setStarting(range.ok ? null : range.error);
    if (range.ok && range.value !== null) run({ ...range.value, stream, filter });
  };
  const canRead = isValid && !(preview?.ok === true && preview.value === null);
  const canSearch = canRead && terms !== null;
  const problem = starting === 'asking' ? null : (starting ?? (preview?.ok === false ? preview.error : null));
  const errorOf = (side: RangeSide) => {
    if (ends[side].isInvalid) return t('messages:badPosition');
    return side === 'last' && isReversed ? t('messages:find.reversed') : undefined;
  };
  return (
    <div className="flex shrink-0 flex-col gap-2">
      <form
        aria-label={t('messages:find.open')}
        className="flex flex-col gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          if (canSearch) void start((latest) => onSearch({ ...terms, range: latest }));
        }}
      >
        <div className="grid max-w-6xl grid-cols-2 items-start gap-2 @3xl:grid-cols-5">
          <SearchTermFields draft={draft} />
          {(['first', 'last'] as const).map((side) => (
            <TextField
              key={side}
              label={t(`messages:find.${side}`)}
              placeholder={t('messages:goToHint')}
              value={ends[side].text}
              error={errorOf(side)}
              onChange={(event) => ends[side].type(event.target.value)}
            />
          ))}
        </div>
        <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
          <Button type="submit" look="primary" disabled={!canSearch}>
            {t('messages:find.start')}
          </Button>
          {draft.typed.kind === 'text' && (
            <CheckField
              label={t('messages:find.matchCase')}
              checked={draft.typed.matchCase}
              onChecked={(matchCase) => draft.change({ matchCase })}
            />
          )}
          <Button disabled={!canRead} onClick={() => void start((latest) => onSave({ range: latest, search: null }))}>
            {t('messages:save.range')}
          </Button>
          {replay && (
            <Button disabled={!canRead} onClick={() => void start((latest) => replay(latest, null))}>
              {t('failures:replayRange')}
            </Button>
          )}
          <p className="type-small text-text-2" data-testid="range-cost">
            {starting === 'asking'
              ? t('messages:find.starting')
              : preview?.ok === true && describeCost(t, state, preview.value)}
          </p>
        </div>
        {isStale && (
          <p className="type-small text-warn-ink">
            <Message id="messages:find.stale" elements={{ age: <Age at={state.asOf} ago /> }} />
          </p>
        )}
      </form>
      {problem !== null && (
        <AccountQueryErrorNotice
          problem={problem}
          account={streamPlace(stream).account}
          onConnected={() => setStarting(null)}
        />
      )}
    </div>
  );
}

function describeCost(t: Translate, state: StreamFacts, range: SequenceRange | null): string {
  if (range === null) return t('messages:find.emptyRange');
  const { messages, bytes } = rangeCost(state, range);
  return t('messages:find.cost', {
    ...{ count: messages, bytes: formatBytes(bytes) },
    ...{ first: formatCount(range.from), last: formatCount(range.to) },
  });
}
