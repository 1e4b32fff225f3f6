import { mark } from './json.ts';

const markedInteger = new RegExp(`"${mark}(-?\\d+)"`, 'g');

/** Serialises what `parseJson` read, with the original integers. */
export function writeJson(value: unknown, indent = 0): string {
  return JSON.stringify(value, null, indent).replaceAll(markedInteger, '$1');
}
