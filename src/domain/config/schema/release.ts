import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { compareVersions, type Version } from '#domain/base/version.ts';
import type { Shapes, SinceRelease } from './field.ts';

const releases: Readonly<Record<SinceRelease, Version>> = {
  '2.9': release(9),
  '2.10': release(10),
  '2.11': release(11),
  '2.12': release(12),
  '2.12.5': release(12, 5),
  '2.14': release(14),
  '2.15': release(15),
};

function release(minor: number, patch = 0): Version {
  return { major: 2, minor, patch, pre: '' };
}

/** An unknown version (`null`) counts as the newest, which leaves the decision to the server. */
export function supportsRelease(version: Version | null, since: SinceRelease): boolean {
  return version === null || compareVersions({ ...version, pre: '' }, releases[since]) >= 0;
}

/**
 * Like {@link supportsRelease}, for a fix shipped in several release lines, each given as `[minor, patch]`. Lines
 * between and below them lack it.
 */
export function hasFix(
  version: Version | null,
  ...fixes: readonly (readonly [minor: number, patch: number])[]
): boolean {
  if (version === null || version.major > 2) return true;
  const own = fixes.find(([minor]) => minor === version.minor);
  return own === undefined ? fixes.every(([minor]) => minor < version.minor) : version.patch >= own[1];
}

/**
 * Servers reject unknown fields from 2.12 on; older ones drop them silently.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L1214
 */
export function codeOfUnknownField(version: Version | null): number | null {
  return supportsRelease(version, '2.12') ? 10025 : null;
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
