import { isRecord } from '#lib/is-record.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { sourceIdentities } from './source-identity.ts';

/** The inputs of a three-way merge of one value. */
export interface MergeSides {
  /** The common base. */
  readonly before: unknown;
  readonly typed: unknown;
  /** The current value. */
  readonly present: unknown;
}

/**
 * The two values are equal if the changes are compatible. Otherwise each has all changes from both sides, with
 * conflicts resolved in favour of its own side.
 */
export interface MergeResult {
  readonly typed: unknown;
  readonly present: unknown;
}

const both = (value: unknown): MergeResult => ({ typed: value, present: value });

export function isConflict({ typed, present }: MergeResult): boolean {
  return !deepEqual(typed, present);
}

/** Merges a configuration value as a whole, or piece by piece where the pieces are independent. */
export function mergeValue(shape: Shape, sides: MergeSides): MergeResult {
  const whole = mergeWhole(sides);
  if (!isConflict(whole)) return whole;
  switch (shape.kind) {
    case 'subjects':
    case 'texts':
      return mergeLists(sides, (lists) => lists.map((list) => list.map(String))) ?? whole;
    case 'parts':
      // Transforms apply in order, so changes from the two sides cannot be combined.
      return shape.part === 'source' ? (mergeLists(sides, sourceIdentities) ?? whole) : whole;
    case 'entries':
      return mergeRecords(sides, mergeWhole);
    case 'part':
      // Consumer limits are independent of each other; in all other parts the fields belong together.
      return shape.part === 'consumerLimits' && Object.values(sides).every(isRecord)
        ? mergeRecords(sides, mergeWhole)
        : whole;
    case 'name':
    case 'text':
    case 'subject':
    case 'count':
    case 'limit':
    case 'byteLimit':
    case 'duration':
    case 'durations':
    case 'time':
    case 'flag':
    case 'choice':
      return whole;
  }
}

/** Here and below, `undefined` means absent. */
function mergeWhole({ before, typed, present }: MergeSides): MergeResult {
  if (deepEqual(typed, before)) return both(present);
  return deepEqual(present, before) ? both(typed) : { typed, present };
}

type Entries = ReadonlyMap<string, unknown>;
type Three<T> = Readonly<Record<keyof MergeSides, T>>;

function mergeRecords({ before, typed, present }: MergeSides, merge: (sides: MergeSides) => MergeResult): MergeResult {
  const entries = (value: unknown): Entries => new Map(Object.entries(isRecord(value) ? value : {}));
  const merged = mergeEntries({ before: entries(before), typed: entries(typed), present: entries(present) }, merge);
  return { typed: Object.fromEntries(merged.typed), present: Object.fromEntries(merged.present) };
}

/**
 * Merges lists whose items are identified by name. Returns `null` if a name repeats, since the changed item is then
 * ambiguous.
 */
function mergeLists(
  { before, typed, present }: MergeSides,
  namesOf: (lists: readonly (readonly unknown[])[]) => readonly (readonly string[])[],
): MergeResult | null {
  const lists = [before, typed, present].map((value): readonly unknown[] => (Array.isArray(value) ? value : []));
  const names = namesOf(lists);
  const [a, b, c] = lists.map(
    (list, at): Entries => new Map(list.map((item, index) => [names[at]?.[index] ?? '', item])),
  );
  if (a === undefined || b === undefined || c === undefined) return null;
  if ([a, b, c].some((entries, at) => entries.size !== lists[at]?.length)) return null;
  const merged = mergeEntries({ before: a, typed: b, present: c }, mergeWhole);
  return { typed: [...merged.typed.values()], present: [...merged.present.values()] };
}

function mergeEntries(
  { before, typed, present }: Three<Entries>,
  merge: (sides: MergeSides) => MergeResult,
): { readonly typed: Entries; readonly present: Entries } {
  // Servers ignore the order, so keep the current one unless the user changed it.
  const [first, then] = isReordered(before, typed) ? [typed, present] : [present, typed];
  const names = [...new Set([...first.keys(), ...then.keys()])];
  const merged = names.map((name) => {
    const sides = { before: before.get(name), typed: typed.get(name), present: present.get(name) };
    return [name, merge(sides)] as const;
  });
  const chosen = (side: keyof MergeResult) =>
    new Map(merged.flatMap(([name, value]) => (value[side] === undefined ? [] : [[name, value[side]] as const])));
  return { typed: chosen('typed'), present: chosen('present') };
}

function isReordered(before: Entries, after: Entries): boolean {
  const common = (from: Entries, other: Entries) => [...from.keys()].filter((name) => other.has(name));
  return !deepEqual(common(before, after), common(after, before));
}
