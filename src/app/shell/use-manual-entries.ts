import { useEffect, useMemo, useState } from 'react';
import type MiniSearch from 'minisearch';
import { manualIndex, type ManualEntry } from '#text/manual.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { manualHref } from '#widgets/manual-link.tsx';
import type { PaletteEntry } from './palette-entries.ts';

const maxSections = 3;
/** Fewer letters match most of the manual. */
const minLength = 3;

let loaded: Promise<MiniSearch<ManualEntry>> | undefined;

/** The sections of the manual that fit a query best. Without its index, the palette still finds all else. */
export function useManualEntries(query: string): readonly PaletteEntry[] {
  const { t } = useTranslation();
  const [index, setIndex] = useState<MiniSearch<ManualEntry> | null>(null);
  const address = query.trim().length < minLength ? null : manualHref(manualIndex.file);
  useEffect(() => {
    if (address !== null) (loaded ??= loadIndex(address)).then(setIndex, () => (loaded = undefined));
  }, [address]);
  return useMemo(
    () =>
      (address === null ? [] : (index?.search(query) ?? [])).slice(0, maxSections).map(({ id, heading, page }) => ({
        id: `manual ${String(id)}`,
        text: String(heading),
        detail: joinFacts([t('ui:manual'), page === heading ? '' : String(page)]),
        href: manualHref(String(id)) ?? '',
        isManual: true,
      })),
    [t, index, query, address],
  );
}

async function loadIndex(address: string): Promise<MiniSearch<ManualEntry>> {
  const [library, response] = await Promise.all([import('minisearch'), fetch(address)]);
  return library.default.loadJSONAsync(await response.text(), manualIndex.options);
}
