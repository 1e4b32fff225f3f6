import { useState } from 'react';
import { heldRange, maxSearchTextLength, rangeCost, type RangeArgs } from '../../domain/account/queries/message-search';
import type { StreamFacts } from '../../domain/account/queries/messages';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { Button } from '../../ui/button';
import { CheckField } from '../../ui/choice-field';
import { TextField } from '../../ui/field';
import { useTranslation, type Translate } from '../../ui/translate';
import { formatBytes, formatCount } from '../../widgets/format';
import { AccountQueryErrorNotice } from './account-query-error';
import type { SaveRequest } from './save-run';
import type { SearchRequest } from './search-run';
import { useRangeEnd } from './use-range-end';

interface SearchFormProps {
  readonly stream: StreamKey;
  readonly filter: string;
  readonly state: StreamFacts;
  /** Requests the state again, so that an open end includes the latest message. */
  readonly latestState: () => Promise<StreamFacts>;
  readonly onSearch: (request: SearchRequest) => void;
  readonly onSave: (request: SaveRequest) => void;
}

/** The text and the range, and how much reading that range takes. */
export function SearchForm({ stream, filter, state, latestState, onSearch, onSave }: SearchFormProps) {
  const { t } = useTranslation();
  // Not in the address, which ends up in histories, logs and shared links.
  const [text, setText] = useState('');
  const [matchCase, setMatchCase] = useState(false);
  const ends = { first: useRangeEnd(stream, 'first'), last: useRangeEnd(stream, 'last') };
  const [first, last] = [ends.first.end, ends.last.end];
  const rangeIn = (facts: StreamFacts): RangeArgs | null => {
    const held = first.kind === 'at' && last.kind === 'at' ? heldRange(facts, first.seq, last.seq) : null;
    return held === null ? null : { ...held, stream, filter };
  };
  const start = async (run: (range: RangeArgs) => void) => {
    const latest = rangeIn(await latestState());
    if (latest !== null) run(latest);
  };
  const range = rangeIn(state);
  const isTooLong = text.length > maxSearchTextLength;
  const canSearch = range !== null && text !== '' && !isTooLong;
  const failed = [first, last].find((end) => end.kind === 'failed');
  const isKnown = [first, last].every(({ kind }) => kind === 'at' || kind === 'beyond');
  return (
    <form
      aria-label={t('messages:find.open')}
      className="flex shrink-0 flex-col gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        if (canSearch) void start((latest) => onSearch({ range: latest, text, matchCase }));
      }}
    >
      <div className="grid max-w-5xl grid-cols-2 items-start gap-2 @3xl:grid-cols-4">
        <div className="col-span-2">
          <TextField
            mono
            label={t('messages:find.text')}
            value={text}
            error={isTooLong ? t('messages:find.tooLong', { max: maxSearchTextLength }) : undefined}
            onChange={(event) => setText(event.target.value)}
          />
        </div>
        {(['first', 'last'] as const).map((side) => (
          <TextField
            key={side}
            label={t(`messages:find.${side}`)}
            placeholder={t('messages:goToHint')}
            value={ends[side].text}
            error={ends[side].end.kind === 'invalid' ? t('messages:badPosition') : undefined}
            onChange={(event) => ends[side].type(event.target.value)}
          />
        ))}
      </div>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Button type="submit" look="primary" disabled={!canSearch}>
          {t('messages:find.start')}
        </Button>
        <CheckField label={t('messages:find.matchCase')} checked={matchCase} onChecked={setMatchCase} />
        <Button
          disabled={range === null}
          onClick={() => void start((latest) => onSave({ range: latest, search: null }))}
        >
          {t('messages:save.range')}
        </Button>
        <p className="type-small text-text-2" data-testid="range-cost">
          {isKnown && describeCost(t, state, range)}
        </p>
      </div>
      {failed !== undefined && (
        <AccountQueryErrorNotice problem={failed.problem} account={streamPlace(stream).account} />
      )}
    </form>
  );
}

function describeCost(t: Translate, state: StreamFacts, range: RangeArgs | null): string {
  if (range === null) return t('messages:find.emptyRange');
  const { messages, bytes } = rangeCost(state, range);
  return t('messages:find.cost', {
    ...{ count: messages, bytes: formatBytes(bytes) },
    ...{ first: formatCount(range.from), last: formatCount(range.to) },
  });
}
