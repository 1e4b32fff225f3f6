/*
 * Subjects and names as nats-server parses them (2.15: `sublist.go`, `jetstream_api.go`). Outgoing subjects go through
 * the stricter builder in `transport/subject.ts`; a test checks that every name allowed here is a valid token there.
 */

/**
 * `JSMaxNameLen`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L363
 */
export const maxNameBytes = 255;
/**
 * `JSMaxDescriptionLen`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L355
 */
export const maxDescriptionBytes = 4096;
/**
 * Total size of all metadata keys and values (`JSMaxMetadataLen`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L359
 */
export const maxMetadataBytes = 131_072;

/** The length as the server measures it. */
export function utf8Bytes(text: string): number {
  return new TextEncoder().encode(text).length;
}

/**
 * Validates a stream or consumer name, like `isValidAssetName`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L2787
 */
export function isAssetName(name: string): boolean {
  return name !== '' && !/[ \t\r\n\f.*>\\/]/.test(name);
}

/**
 * False for names that a server accepts but that cannot be sent as a subject token: control characters and lone
 * surrogates.
 */
export function isSendable(name: string): boolean {
  return !/[ \p{Cc}\p{Cs}]/u.test(name);
}

/**
 * Like `IsValidSubject`: no empty token, `>` only at the end, no whitespace.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/sublist.go#L1205
 */
export function isSubject(subject: string): boolean {
  const tokens = subject.split('.');
  return tokens.every(
    (token, index) => token !== '' && !/[\t\n\f\r ]/.test(token) && (token !== '>' || index === tokens.length - 1),
  );
}

/** True if no token is a wildcard. */
export function isLiteral(subject: string): boolean {
  return !subject.split('.').some(isWildcard);
}

export function isPublishSubject(subject: string): boolean {
  return isSubject(subject) && isLiteral(subject);
}

/**
 * Like `isReservedDestination`: subjects that servers handle themselves.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/client.go#L4449-L4479
 */
export function isReservedSubject(subject: string): boolean {
  const [first = '', second = '', third] = subject.split('.');
  if (['_R_', '_GR_', '$GR'].includes(first)) return true;
  return first === '$JS' && (['API', 'ACK', 'FC', 'SNAPSHOT', 'EVENT'].includes(second) || third === 'API');
}

/**
 * Whether some subject matches both, like `SubjectsCollide`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/sublist.go#L1339
 */
export function subjectsOverlap(a: string, b: string): boolean {
  if (a === b) return true;
  const left = a.split('.');
  const right = b.split('.');
  const literal = { left: !left.some(isWildcard), right: !right.some(isWildcard) };
  if (literal.left && literal.right) return false;
  if (literal.left) return isSubsetOf(left, right);
  if (literal.right) return isSubsetOf(right, left);
  const [short, long] = left.length <= right.length ? [left, right] : [right, left];
  if (short.length !== long.length && !short.includes('>')) return false;
  return short.every((token, index) => canMatch(token, long[index] ?? ''));
}

/**
 * Whether `wide` matches everything that `narrow` matches, like `subjectIsSubsetMatch`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/sublist.go#L1440
 */
export function isSubset(narrow: string, wide: string): boolean {
  return isSubsetOf(narrow.split('.'), wide.split('.'));
}

function isSubsetOf(narrow: readonly string[], wide: readonly string[]): boolean {
  for (const [index, token] of wide.entries()) {
    const own = narrow[index];
    if (own === undefined || token === '') return false;
    if (token === '>') return true;
    if (own === '' || own === '>') return false;
    if (own === '*' && token !== '*') return false;
    // The server checks only the first character.
    // https://github.com/nats-io/nats-server/blob/v2.14.5/server/sublist.go#L1488
    if (!token.startsWith('*') && own !== token) return false;
  }
  return narrow.length === wide.length;
}

const isWildcard = (token: string) => token === '*' || token === '>';

function canMatch(a: string, b: string): boolean {
  if (a === '' || b === '') return false;
  return a === b || /^[*>]/.test(a) || /^[*>]/.test(b);
}

/** The subjects that match both, as servers route messages; `null` if there are none. */
export function intersectionOf(a: string, b: string): string | null {
  const [left, right] = [a.split('.'), b.split('.')];
  const common: string[] = [];
  for (const [index, own] of left.entries()) {
    const other = right[index];
    if (other === undefined) return null;
    if (own === '>' || other === '>') return [...common, ...(own === '>' ? right : left).slice(index)].join('.');
    if (own !== other && own !== '*' && other !== '*') return null;
    common.push(own === '*' ? other : own);
  }
  return left.length === right.length ? common.join('.') : null;
}

/** The first overlapping pair of subjects, one from each list; `null` if there is none. */
export function overlapBetween(
  first: readonly string[],
  second: readonly string[],
): { readonly own: string; readonly other: string } | null {
  for (const own of first) for (const other of second) if (subjectsOverlap(own, other)) return { own, other };
  return null;
}
