import { fingerprint } from '#lib/fingerprint.ts';
import { isLiteral } from '#domain/base/subjects.ts';
import { callIn } from './transform.ts';

/**
 * What a mapping or a subject transform makes of a subject within its source. A token that depends on a wildcard of the
 * subject, or on chance, becomes a wildcard.
 */
export function applyTransform(subject: string, source: string, destination: string): string {
  const [tokens, pattern] = [subject.split('.'), source.split('.')];
  const matched = tokens.filter((_, index) => pattern[index] === '*');
  const result = destination
    .split('.')
    .flatMap((token) => (token === '>' ? tokens.slice(pattern.length - 1) : evaluate(token, matched, tokens)));
  return result.slice(0, result.indexOf('>') + 1 || undefined).join('.');
}

function evaluate(token: string, matched: readonly string[], all: readonly string[]): readonly string[] {
  const call = callIn(token);
  if (call === null) return [token];
  const [first = '', ...others] = call.given;
  const wildcard = (index: string) => matched[Number(index) - 1] ?? '*';
  if (call.name === 'random') return ['*'];
  if (call.name === 'wildcard') return [wildcard(first)];
  if (call.name === 'partition')
    return [partitionOf(others.length === 0 ? [all.join('.')] : others.map(wildcard), Number(first))];
  return wildcard(first) === '*' ? ['>'] : divide(call.name, wildcard(first), others[0] ?? '');
}

/** Servers hash with FNV-1a too. */
function partitionOf(key: readonly string[], partitions: number): string {
  return key.every(isLiteral) ? String(parseInt(fingerprint(key.join('')), 16) % Math.max(partitions, 1)) : '*';
}

/** Positions count bytes. */
function divide(name: string, token: string, argument: string): readonly string[] {
  if (name === 'split') return token.split(argument).filter((part) => part !== '');
  const bytes = new TextEncoder().encode(token);
  const size = Number(argument);
  if (size <= 0 || size >= bytes.length) return [token];
  const cuts = name.startsWith('slice') ? Math.ceil(bytes.length / size) - 1 : 1;
  const distances = Array.from({ length: cuts }, (_, index) => (index + 1) * size);
  const starts = [0, ...(name.endsWith('left') ? distances : distances.map((one) => bytes.length - one).reverse())];
  const parts = starts.map((start, index) => new TextDecoder().decode(bytes.subarray(start, starts[index + 1])));
  if (name === 'left') return parts.slice(0, 1);
  return name === 'right' ? parts.slice(1) : parts;
}
