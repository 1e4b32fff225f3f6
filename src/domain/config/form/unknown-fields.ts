import { deepEqual } from '#domain/base/equality.ts';
import type { ConfigFields, ConfigOf } from '#domain/config/schema/field.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import { sourceIdentities } from './source-identity.ts';

/**
 * Maps the current configuration's unknown fields to their paths in an edited one. A field inside a list item moves, or
 * is removed, with that item.
 */
export function relocateUnknownFields<F extends ConfigFields>(
  fields: F,
  present: { readonly config: ConfigOf<F>; readonly unknown: readonly UnknownField[] },
  config: ConfigOf<F>,
): readonly UnknownField[] {
  const listsOf = (wire: string | number | undefined) =>
    [present.config, config].map((one): readonly unknown[] => {
      const values = new Map<string, unknown>(Object.entries(one));
      const value = values.get(Object.keys(fields).find((field) => fields[field]?.wire === wire) ?? '');
      return Array.isArray(value) ? value : [];
    });
  return present.unknown.flatMap((one) => {
    const [wire, index, ...rest] = one.path;
    if (wire === undefined || typeof index !== 'number') return [one];
    const [before = [], after = []] = listsOf(wire);
    const at = newIndexOf(before, index, after);
    return at === -1 ? [] : [{ path: [wire, at, ...rest], value: one.value }];
  });
}

function newIndexOf(before: readonly unknown[], index: number, after: readonly unknown[]): number {
  const same = after.findIndex((item) => deepEqual(item, before[index]));
  if (same !== -1) return same;
  const [old = [], fresh = []] = sourceIdentities([before, after]);
  return fresh.indexOf(old[index] ?? '');
}
