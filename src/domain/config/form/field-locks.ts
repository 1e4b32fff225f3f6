import { supportsRelease, type Version } from '#domain/base/version.ts';
import type { ConfigFields, ConfigOf, EditRestriction, Field } from '#domain/config/schema/field.ts';

/**
 * Why a field of an existing asset cannot be changed at all; `null` if some change is possible. Shown before any input;
 * the effect of a specific change is its `ChangeMark`.
 */
function lockOf(edit: Field['edit'], before: unknown, version: Version | null): EditRestriction | null {
  if (edit.kind === 'free') return null;
  if (edit.kind === 'fixed') return edit.why;
  const isUnsupported = edit.since !== undefined && !supportsRelease(version, edit.since);
  switch (edit.why) {
    case 'onlyOn':
      return before === true ? 'onlyOn' : null;
    case 'onlyRemoved':
      return before === null || isUnsupported ? 'onlyRemoved' : null;
    case 'notWorkQueue':
      return before === 'workqueue' || isUnsupported ? 'notWorkQueue' : null;
    case 'sinceRelease':
      return isUnsupported ? 'sinceRelease' : null;
    case 'whileUnbound':
      return before === '' ? 'whileUnbound' : null;
    case 'identity':
    case 'stored':
    case 'started':
    case 'noEffect':
    case 'otherRequest':
      return edit.why;
  }
}

/** The locked fields of the asset being edited; none when creating one. */
export function locksOf<F extends ConfigFields>(
  fields: F,
  before: ConfigOf<F> | null,
  version: Version | null,
): ReadonlyMap<string, EditRestriction> {
  const locks = new Map<string, EditRestriction>();
  if (before === null) return locks;
  const values = new Map<string, unknown>(Object.entries(before));
  for (const [key, { edit }] of Object.entries(fields)) {
    const why = lockOf(edit, values.get(key), version);
    if (why !== null) locks.set(key, why);
  }
  return locks;
}
