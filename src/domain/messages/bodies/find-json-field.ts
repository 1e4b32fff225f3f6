import { lenientText } from './utf8.ts';

export interface SoughtJsonField {
  readonly kind: 'json';
  /** Names with dots between them. A list matches if any item does, unless a number in the path picks one. */
  readonly path: string;
  /** A string without its quotes, a number, `true`, `false` or `null`. */
  readonly value: string;
}

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

export function jsonFieldFinder(
  { path, value }: SoughtJsonField,
  onField?: () => void,
): (body: Uint8Array) => boolean | null {
  // `JSON.parse` would round such a number and its neighbours to the same, so numbers are then read as strings.
  const isLong = /^-?\d{16,}$/.test(value);
  const number = /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(value) ? Number(value) : NaN;

  /** `at`: where the rest of the path starts. Names are compared whole, so one may contain dots itself. */
  const has = (node: unknown, at: number): boolean => {
    if (typeof node !== 'object' || node === null) {
      if (at <= path.length) return false;
      onField?.();
      return typeof node === 'number' ? node === number : String(node) === value;
    }
    const isList = Array.isArray(node);
    return Object.entries(node).some(([name, child]: [string, unknown]) => {
      const end = at + name.length;
      const isNamed = path.startsWith(name, at) && (end === path.length || path[end] === '.');
      return (isNamed && has(child, end + 1)) || (isList && has(child, at));
    });
  };

  return (body) => {
    const text = lenientText(body).trimStart();
    if (!text.startsWith('{') && !text.startsWith('[')) return null;
    try {
      return has(JSON.parse(isLong ? text.replace(stringOrNumber, asString) : text), 0);
    } catch {
      return null;
    }
  };
}

const asString = (token: string) => (token.startsWith('"') ? token : `"${token}"`);
