import { clsx } from 'clsx';
import { useId, useMemo, useState, type KeyboardEvent } from 'react';
import { useServers, useStreams } from '../../state/use-rows';
import { leaveFor } from '../../state/work-in-progress';
import { Dialog } from '../../ui/dialog';
import { joinFacts } from '../../ui/locale';
import { useTranslation } from '../../ui/translate';
import { useClusterEntries } from '../clusters/use-cluster-entries';
import { matchEntries, paletteEntries, type PaletteEntry } from './palette-entries';
import { useScreens } from './use-screens';

const maxResults = 12;

interface PaletteProps {
  readonly cluster: string;
  /** Text typed before the palette loaded. */
  readonly typed: { readonly current: string };
  readonly onClose: () => void;
}

/** The Ctrl/Cmd-K palette for jumping to a page by name. A combobox whose list stays open. */
export function Palette({ cluster, typed, onClose }: PaletteProps) {
  const { t } = useTranslation();
  const list = useId();
  const [entered, setQuery] = useState<string | null>(null);
  const query = entered ?? '';
  const [at, setAt] = useState(0);
  const servers = useServers().rows;
  const streams = useStreams().rows;
  const screens = useScreens();
  const entries = useMemo(
    () => paletteEntries(cluster, screens, servers, streams),
    [cluster, screens, servers, streams],
  );
  const clusters = useClusterEntries();
  // After the pages, so that Enter in an empty palette never changes the cluster.
  const { shown, more } = useMemo(
    () => matchEntries(entries.toSpliced(screens.destinations.length, 0, ...clusters), query, maxResults),
    [entries, screens, clusters, query],
  );
  const active = Math.min(at, shown.length - 1);

  const go = (entry: PaletteEntry | undefined) => {
    if (entry === undefined) return;
    onClose();
    if (entry.what.kind === 'cluster') void leaveFor(entry.href);
    else location.assign(entry.href);
  };
  const onKeys = (event: KeyboardEvent) => {
    if (event.key === 'Enter') go(shown[active]);
    else if (event.key === 'ArrowDown') setAt(active + 1 >= shown.length ? 0 : active + 1);
    else if (event.key === 'ArrowUp') setAt(active <= 0 ? shown.length - 1 : active - 1);
    else return;
    event.preventDefault();
  };

  return (
    <Dialog title={t('shell:palette.title')} closeLabel={t('ui:close')} onClose={onClose} place="top" bare>
      <input
        autoFocus
        role="combobox"
        aria-label={t('shell:palette.title')}
        aria-expanded
        aria-controls={list}
        aria-autocomplete="list"
        aria-activedescendant={shown[active] === undefined ? undefined : `${list}-${String(active)}`}
        placeholder={t('shell:palette.placeholder')}
        value={query}
        spellCheck={false}
        onKeyDown={onKeys}
        // Keys are buffered until the field has the focus, which can be well after its first render.
        onFocus={() => setQuery(entered ?? typed.current)}
        onChange={(event) => {
          setQuery(event.target.value);
          setAt(0);
        }}
        className="type-lead h-11 w-full border-b border-line bg-panel px-4 outline-none placeholder:text-text-3"
      />
      <ul id={list} role="listbox" aria-label={t('shell:palette.title')} className="py-1">
        {shown.map((entry, index) => (
          <li
            key={entry.id}
            id={`${list}-${String(index)}`}
            role="option"
            aria-selected={index === active}
            onPointerMove={() => {
              setAt(index);
            }}
            onClick={() => {
              go(entry);
            }}
            className={clsx('flex h-8 cursor-pointer items-center gap-3 px-4', index === active && 'bg-accent-tint')}
          >
            <span className="truncate">{entry.text}</span>
            <span className="type-small ml-auto shrink-0 text-text-3">{kind(entry)}</span>
          </li>
        ))}
      </ul>
      <p role="status" className="type-small px-4 pb-2 text-text-3 empty:hidden">
        {shown.length === 0 ? t('shell:palette.none') : more > 0 ? t('shell:palette.more', { count: more }) : ''}
      </p>
    </Dialog>
  );

  function kind({ what }: PaletteEntry): string {
    switch (what.kind) {
      case 'screen':
        return t('shell:palette.screen');
      case 'server':
        return t('shell:palette.server');
      case 'cluster':
        return joinFacts([t('clusters:inPalette'), what.state]);
      case 'stream':
        return t('shell:palette.stream', { account: what.account });
    }
  }
}
