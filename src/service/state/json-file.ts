import { readFile, rename } from 'node:fs/promises';
import * as v from 'valibot';
import { unlessMissing } from './files';

/** `null` if the text is not JSON of this shape. */
export function parseJson<T>(text: string, schema: v.GenericSchema<unknown, T>): T | null {
  try {
    return v.parse(schema, JSON.parse(text));
  } catch {
    return null;
  }
}

/** `null` if the file is missing or damaged. A damaged file is set aside, so that it is reported only once. */
export async function readJsonFile<T>(
  path: string,
  schema: v.GenericSchema<unknown, T>,
  warn: (text: string) => void,
): Promise<T | null> {
  const text = await unlessMissing(readFile(path, 'utf8'));
  if (text === null) return null;
  const content = parseJson(text, schema);
  if (content === null) {
    await rename(path, `${path}.damaged`);
    warn(`${path} is damaged. It was renamed to ${path}.damaged, and the service continues without it.`);
  }
  return content;
}
