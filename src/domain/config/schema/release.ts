import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { isKnownToLack, supportsRelease, type SinceRelease, type Version } from '#domain/base/version.ts';
import type { Shapes } from './field.ts';

export function codeOfUnknownField(version: Version | null): number | null {
  return isKnownToLack(version, 'unknownFieldsRejected') ? null : 10025;
}

/** A field or enum value that is set but newer than the servers. */
export interface UnsupportedField {
  readonly path: string;
  readonly since: SinceRelease;
}

/** Everything set in a configuration that a server of `version` does not support. */
export function unsupportedFields(
  fields: Shapes,
  config: unknown,
  version: Version | null,
  prefix = '',
): readonly UnsupportedField[] {
  if (version === null || !isRecord(config)) return [];
  const found: UnsupportedField[] = [];
  for (const [key, shape] of Object.entries(fields)) {
    const value = config[key];
    const path = `${prefix}${key}`;
    if (deepEqual(value, shape.default)) continue;
    if (!supportsRelease(version, shape.since)) found.push({ path, since: shape.since });
    else if (shape.kind === 'choice' && typeof value === 'string') {
      const since = shape.options[value];
      if (since !== undefined && !supportsRelease(version, since)) found.push({ path, since });
    } else if (shape.kind === 'part') found.push(...unsupportedFields(shape.fields, value, version, `${path}.`));
    else if (shape.kind === 'parts' && Array.isArray(value))
      for (const [index, item] of value.entries())
        found.push(...unsupportedFields(shape.fields, item, version, `${path}.${index}.`));
  }
  return found;
}
