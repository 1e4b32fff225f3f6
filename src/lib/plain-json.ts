/** Serialises plain data. Integers beyond 2^53 are written as strings, because most parsers would round them. */
export function plainJson(value: unknown): string {
  return JSON.stringify(value, (_key, item: unknown) => (typeof item === 'bigint' ? String(item) : item));
}

/**
 * Makes JSON safe to copy: also escapes characters that are valid in JSON but control terminals, end a line or are
 * rejected by YAML.
 */
export function printable(json: string): string {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(/[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g, escaped);
}
