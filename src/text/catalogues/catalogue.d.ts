import type { english } from './catalogues.ts';

type English = typeof english;

declare module '#text/translator.ts' {
  // oxlint-disable-next-line typescript/no-empty-object-type -- merges the catalogue into the one that is named
  interface Catalogue extends English {}
}
