import { manualPath, type ManualSection } from '#text/manual.ts';

/** The built pages, which are beside the program's folder. */
export const packagedPages = new URL(/* @vite-ignore */ '../dist/', import.meta.url);

/** A section of the installed manual, which a terminal can open without a running service. */
export function manualFile(section: ManualSection): string {
  return new URL(`manual/${manualPath(section)}`, packagedPages).href;
}
