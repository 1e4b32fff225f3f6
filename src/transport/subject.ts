import { isToken } from '#domain/base/token.ts';
import type { Brand } from '#lib/brand.ts';

export { isToken };

/** A subject that is safe to send. Only {@link subject} builds one, from validated tokens. */
export type Subject = Brand<string, 'Subject'>;

/** A wildcard. It is an object so that external text can never become one. */
export interface Wildcard {
  readonly wildcard: '*' | '>';
}

/** Matches exactly one token. */
export const anyToken: Wildcard = { wildcard: '*' };
/** Matches all remaining tokens. Only valid at the end. */
export const anyTail: Wildcard = { wildcard: '>' };

/**
 * Thrown when a text is not a valid subject token. Tokens from a cluster's replies must be validated before they get
 * this far.
 */
export class SubjectError extends Error {
  override readonly name = 'SubjectError';
}

/**
 * Maximum subject length in bytes. Servers accept 4 KiB per control line, and close the connection on longer ones.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L90
 */
const maxLength = 2048;

/**
 * Builds a subject from one argument per token, and validates each. The client library does not check subjects for line
 * breaks, so every publish and subscribe must go through here.
 */
export function subject(...parts: readonly (string | Wildcard)[]): Subject {
  if (parts.length === 0) throw new SubjectError('a subject has at least one token');
  return ifShortEnough(parts.map((part, index) => token(part, index === parts.length - 1)).join('.'));
}

/** A subject without wildcards, and one more token. */
export function below(root: Subject, last: string): Subject {
  return ifShortEnough(`${root}.${token(last, true)}`);
}

function ifShortEnough(text: string): Subject {
  // No character takes more than three bytes, and encoding is slow.
  if (3 * text.length > maxLength && new TextEncoder().encode(text).length > maxLength)
    throw new SubjectError('the subject is too long');
  return text as Subject;
}

/**
 * Splits a dotted text into validated tokens, without wildcards. For fixed subjects and operator-configured prefixes.
 */
export function tokens(text: string): readonly string[] {
  return text.split('.').map((part) => token(part, false));
}

function token(part: string | Wildcard, last: boolean): string {
  if (typeof part !== 'string') {
    if (part.wildcard === '>' && !last) throw new SubjectError('the wildcard > stands at the end only');
    return part.wildcard;
  }
  if (!isToken(part)) throw new SubjectError('not a token of a subject');
  return part;
}
