import type { StreamName } from '#domain/base/ids.ts';

/** One page of `$JS.API.STREAM.NAMES`. */
export interface StreamNamesPage {
  readonly total: number;
  readonly offset: number;
  readonly limit: number;
  readonly names: readonly StreamName[];
}
