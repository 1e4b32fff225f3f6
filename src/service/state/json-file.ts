import { rename } from 'node:fs/promises';
import * as v from 'valibot';
import { causeOf } from './files.ts';
import { readStateFile } from './replace-file.ts';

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
  const file = await readStateFile(path);
  if (file === null) return null;
  const content = parseJson(file.text, schema);
  if (content === null) {
    const fate = await rename(path, `${path}.damaged`).then(
      () => `was renamed to ${path}.damaged`,
      (error: unknown) => `cannot be renamed (${causeOf(error)})`,
    );
    warn(`${path} is damaged. It ${fate}, and the service continues without it.`);
  }
  return content;
}
