/*
 * How the service reads a file that the user has chosen in a page. A message carries only a reference to the file. The
 * service asks for the bytes when it needs them, and the page sends them over HTTP, so they never delay other messages.
 */

/** Bytes of one of a page's files. `end` is exclusive. */
export interface FileRange {
  readonly file: number;
  readonly start: number;
  readonly end: number;
}

/** Messages from the service. */
export type FileMessage =
  /** The page is to PUT these bytes to `address`. */
  | { readonly type: 'read'; readonly range: FileRange; readonly address: string }
  /** The service no longer refers to this file. */
  | { readonly type: 'release'; readonly file: number };

/** The page's response to a `read` that failed. */
export interface UnreadableMessage {
  readonly type: 'unreadable';
  readonly address: string;
}

/** One side's translation between files and references to them. */
export interface FileReferences {
  /** `null`: the value is not a file. */
  rangeOf(value: object): FileRange | null;
  fileAt(range: FileRange): unknown;
}
