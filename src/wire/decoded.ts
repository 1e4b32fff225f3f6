import type { ServerName } from '#domain/base/ids.ts';
import type { Undecodable } from '#domain/replies/observation.ts';
import type { Result } from '#lib/result.ts';

/** The result of decoding a reply: a typed value, an error response, or an undecodable payload. */
export type Decoded<T> = Result<T, ReplyProblem>;

export type ReplyProblem =
  | { readonly kind: 'refused'; readonly refusal: Refusal }
  | { readonly kind: 'undecodable'; readonly undecodable: Undecodable };

/** An error response: the server is alive but rejected the request. */
export interface Refusal {
  /** Subject family, for example `JSZ`. */
  readonly what: string;
  /** Like HTTP: 400, 404, 500, 503. */
  readonly code: number;
  /** The JetStream API's `err_code`, for example 10008. `null` in `$SYS` replies, which have none. */
  readonly errorCode: number | null;
  /** The server's text, shown verbatim. */
  readonly description: string;
  /** The responding server, if the reply names it. */
  readonly server: ServerName | null;
}

/** Decodes the replies or events of one family of subjects. Neither method throws. */
export interface Family<T> {
  /** As in {@link Undecodable.what}, for example `JSZ`. */
  readonly name: string;
  /** Decodes the bytes of a message. */
  read(payload: Uint8Array): Decoded<T>;
  /** Decodes an already parsed value, for example from a recording. */
  decode(value: unknown): Decoded<T>;
}

/** One page of a list. */
export interface Page<Item> {
  readonly items: readonly Item[];
  readonly total: number;
  /** Number of names that the page covers, with or without details. The next page starts after them. */
  readonly limit: number;
  /** Listed by the servers but not among the items: a leader did not respond in time, or a newer server is required. */
  readonly missing: number;
}
