import { List, RefreshCw, Search } from 'lucide-react';
import { useRef, useState, type SubmitEvent, type SyntheticEvent } from 'react';
import { unescaped } from '#lib/typed-text.ts';
import { literal } from '#text/literal.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useFilterKey } from '#ui/use-filter-key.ts';
import { currentTime } from '#ui/use-now.ts';
import type { MessagesSearch } from './messages-search-params.ts';
import { positionOf } from './position.ts';

interface MessagesToolbarProps {
  readonly search: MessagesSearch;
  readonly set: (change: Partial<MessagesSearch>) => void;
}

/** Filter, start position and order of the message list. `onAgain` reloads the list. */
export function MessagesToolbar({ search, set, onAgain }: MessagesToolbarProps & { readonly onAgain: () => void }) {
  const { t } = useTranslation();
  const isFinding = search.find === 'on';
  return (
    <div className="flex flex-wrap items-end gap-x-4 gap-y-2">
      <SubjectForm search={search} set={set} />
      {!isFinding && <ListControls search={search} set={set} onAgain={onAgain} />}
      <Button className="h-8" onClick={() => set({ find: isFinding ? '' : 'on', message: '' })}>
        {isFinding ? <List size={14} aria-hidden /> : <Search size={14} aria-hidden />}
        {t(isFinding ? 'messages:find.close' : 'messages:find.open')}
      </Button>
    </div>
  );
}

function ListControls({ search, set, onAgain }: MessagesToolbarProps & { readonly onAgain: () => void }) {
  const { t } = useTranslation();
  const isLive = search.live === 'on';
  return (
    <>
      <PositionForm search={search} set={set} />
      <div className="flex h-8 items-center gap-3">
        <Segmented
          label={t('messages:order.label')}
          current={isLive ? 'live' : search.order}
          options={[
            { id: 'newest', label: t('messages:order.newest') },
            { id: 'oldest', label: t('messages:order.oldest') },
            { id: 'live', label: t('messages:live.label') },
          ]}
          onChoose={(id) => set(id === 'live' ? { live: 'on', seq: '', time: '' } : { live: '', order: id })}
        />
        {(search.seq !== '' || search.time !== '') && (
          <Button size="small" look="quiet" onClick={() => set({ seq: '', time: '' })}>
            {t(search.order === 'newest' ? 'messages:fromNewest' : 'messages:fromOldest')}
          </Button>
        )}
        {!isLive && (
          <IconButton label={t('messages:refresh')} onClick={onAgain}>
            <RefreshCw size={14} aria-hidden />
          </IconButton>
        )}
      </div>
    </>
  );
}

/** State for a text field that starts with a value from the URL and resets when that value changes. */
function useTypedFrom(address: string) {
  const [typed, setTyped] = useState({ address, text: address });
  if (typed.address !== address) setTyped({ address, text: address });
  return [typed.text, (text: string) => setTyped({ address, text })] as const;
}

function SubjectForm({ search, set }: MessagesToolbarProps) {
  const { t } = useTranslation();
  const [text, setText] = useTypedFrom(literal(search.subject));
  const subject = unescaped(text.trim());
  const input = useRef<HTMLInputElement>(null);
  useFilterKey(input);
  const submit = (event: SyntheticEvent) => {
    event.preventDefault();
    set({ subject });
  };
  return (
    <form onSubmit={submit} className="flex w-80 max-w-full items-end gap-2">
      <div className="min-w-0 flex-1">
        <TextField
          ref={input}
          mono
          type="search"
          label={t('messages:filter')}
          placeholder=">"
          value={text}
          onChange={(event) => setText(event.target.value)}
          // A search must not start on all subjects while this field shows one.
          onBlur={search.find === 'on' && subject !== search.subject ? submit : undefined}
        />
      </div>
      <Button type="submit" className="h-8">
        {t('messages:apply')}
      </Button>
    </form>
  );
}

function PositionForm({ search, set }: MessagesToolbarProps) {
  const { t } = useTranslation();
  const [text, setText] = useTypedFrom(search.seq === '' ? search.time : search.seq);
  const [isBad, setBad] = useState(false);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const position = text.trim() === '' ? null : positionOf(text, currentTime());
    setBad(position === null && text.trim() !== '');
    if (position?.kind === 'sequence') set({ seq: String(position.seq), time: '', live: '' });
    else if (position?.kind === 'time') set({ time: new Date(position.time).toISOString(), seq: '', live: '' });
    else if (text.trim() === '') set({ seq: '', time: '' });
  };
  return (
    <form onSubmit={submit} className="flex w-72 max-w-full items-end gap-2">
      <div className="min-w-0 flex-1">
        <TextField
          label={t('messages:goTo')}
          placeholder={t('messages:goToHint')}
          value={text}
          error={isBad ? t('messages:badPosition') : undefined}
          onChange={(event) => setText(event.target.value)}
        />
      </div>
      <Button type="submit" className="h-8">
        {t('messages:go')}
      </Button>
    </form>
  );
}
