import { clsx } from 'clsx';
import { useId, useMemo, useState, type KeyboardEvent } from 'react';
import { leaveFor } from '#state/actions/work-in-progress.ts';
import { joinSentences } from '#text/locale.ts';
import { Dialog } from '#ui/dialog.tsx';
import { Kbd } from '#ui/kbd.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { searchPalette } from './palette-search.ts';
import { usePaletteIndex } from './use-palette-index.ts';

const maxResults = 12;

interface PaletteProps {
  readonly cluster: string;
  /** Text typed before the palette loaded. */
  readonly typed: { readonly current: string };
  readonly onClose: () => void;
}

/** The Ctrl/Cmd-K palette for jumping to a page or an action by name. A combobox whose list stays open. */
export function Palette({ cluster, typed, onClose }: PaletteProps) {
  const { t } = useTranslation();
  const list = useId();
  const [entered, setQuery] = useState<string | null>(null);
  const query = entered ?? '';
  const [at, setAt] = useState(0);
  const [wantsConsumers, setWantsConsumers] = useState(false);
  if (!wantsConsumers && query.trim().length >= 2) setWantsConsumers(true);
  const index = usePaletteIndex(cluster, wantsConsumers, query);
  const { shown, more } = useMemo(() => searchPalette(index, query, location.hash, maxResults), [index, query]);
  const status = joinSentences([
    ...(more > 0 ? [t('palette:more', { count: more })] : []),
    ...(index.isReading ? [t('palette:reading')] : shown.length === 0 ? [t('palette:none')] : []),
  ]);
  const active = Math.min(at, shown.length - 1);

  const go = (entry: PaletteEntry | undefined) => {
    if (entry === undefined) return;
    onClose();
    entry.onChoose?.();
    if (entry.isManual) open(entry.href, '_blank', 'noopener');
    else if (entry.leaves) void leaveFor(entry.href);
    else location.assign(entry.href);
  };
  const onKeys = (event: KeyboardEvent) => {
    // Enter also ends the composition of a Chinese word.
    if (event.nativeEvent.isComposing) return;
    // The manual must not take the place of a consumer that is about to be listed.
    if (event.key === 'Enter') go(index.isReading && at === 0 && shown[0]?.isManual ? undefined : shown[active]);
    else if (event.key === 'ArrowDown') setAt(active + 1 >= shown.length ? 0 : active + 1);
    else if (event.key === 'ArrowUp') setAt(active <= 0 ? shown.length - 1 : active - 1);
    else return;
    event.preventDefault();
  };

  return (
    <Dialog title={t('palette:title')} closeLabel={t('ui:close')} onClose={onClose} place="top" bare>
      <input
        // React's `autoFocus` acts before the dialog is shown, which would focus what scrolls in a low window.
        ref={(input) => input?.setAttribute('autofocus', '')}
        role="combobox"
        aria-label={t('palette:title')}
        aria-expanded
        aria-controls={list}
        aria-autocomplete="list"
        aria-activedescendant={shown[active] === undefined ? undefined : `${list}-${String(active)}`}
        placeholder={t('palette:placeholder')}
        value={query}
        spellCheck={false}
        onKeyDown={onKeys}
        // Keys are buffered until the field has the focus, which can be well after its first render.
        onFocus={() => setQuery(entered ?? typed.current)}
        onChange={(event) => {
          setQuery(event.target.value);
          setAt(0);
        }}
        className="type-lead sticky top-0 h-11 w-full border-b border-line bg-panel px-4 outline-none placeholder:text-text-3"
      />
      <ul id={list} role="listbox" aria-label={t('palette:title')} className="py-1">
        {shown.map((entry, row) => (
          <li
            key={entry.id}
            id={`${list}-${String(row)}`}
            ref={row === active ? scrollTo : undefined}
            role="option"
            aria-selected={row === active}
            onPointerMove={() => {
              setAt(row);
            }}
            onClick={() => {
              go(entry);
            }}
            className={clsx(
              'flex min-h-8 scroll-mt-12 cursor-pointer flex-wrap items-center gap-x-3 px-4 py-1',
              row === active && 'bg-accent-tint',
            )}
          >
            <span className="min-w-0">{entry.text}</span>
            <span className="type-small ml-auto min-w-0 text-text-3">{entry.detail}</span>
            {entry.keys && <Kbd className="shrink-0 pointer-coarse:hidden">{entry.keys.join(' ')}</Kbd>}
          </li>
        ))}
      </ul>
      <p role="status" className="type-small px-4 pb-2 text-text-3 empty:hidden">
        {status}
      </p>
    </Dialog>
  );
}

function scrollTo(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' });
}
