import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';

export interface SubjectsRequest {
  readonly stream: StreamKey;
  /** The server-side subject filter, which may have wildcards; `>` matches all. */
  readonly filter: string;
  /** The dot-separated prefix to list under; empty: the top level. */
  readonly under: string;
  /** Lists the full subjects that contain this text; empty: group by next token. */
  readonly search: string;
  readonly sort: 'name' | 'messages';
  readonly offset: number;
  readonly limit: number;
  /** Refetch if the cached list is older than this (Unix time in ms, by the browser's clock). */
  readonly notBefore: number;
  /**
   * The minimum number of subjects to read, if they exist. Servers return 100,000 per page, and with many pages each
   * takes seconds.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L435
   */
  readonly wanted: number;
}

export const maxSubjects = 1_000_000;

export interface SubjectsResult {
  readonly rows: readonly SubjectRow[];
  /** The total number of rows. */
  readonly count: number;
  /** The subjects under the prefix, or matching the search. */
  readonly subjects: number;
  readonly messages: Count;
  /** The server's subject count for the filter. If it exceeds `read`, the rest has not been requested yet. */
  readonly total: number;
  readonly read: number;
  readonly asOf: LocalMs;
}

/** A token under the requested prefix, or a full subject in search results. */
export interface SubjectRow {
  /** The token, or the full subject in search results. */
  readonly label: string;
  /** All tokens up to and including this one. */
  readonly path: string;
  /** Messages on the subject that ends here; `null` if there is no such subject. */
  readonly own: Count | null;
  /** The number of longer subjects with this prefix. */
  readonly below: number;
  /** Messages on this subject and all below it. */
  readonly messages: Count;
}
