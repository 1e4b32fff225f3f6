import type { english } from './catalogues';

type English = typeof english;

declare module '../translator' {
  // oxlint-disable-next-line typescript/no-empty-object-type -- merges the catalogue into the one that is named
  interface Catalogue extends English {}
}
