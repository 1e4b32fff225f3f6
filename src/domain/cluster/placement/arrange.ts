import { matcherOf } from '#lib/typed-text.ts';
import { approximate, max, type Count } from '#domain/base/count.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { naturalKey } from './natural-key.ts';
import type { PlacementRow } from './row.ts';

export const groupings = ['account', '', 'cluster', 'tag', 'leader', 'size', 'health', 'replicas'] as const;
export type Grouping = (typeof groupings)[number];

export const sortings = ['name', 'tag', 'leader', 'size', 'messages', 'health', 'behind', 'survives'] as const;
export type Sorting = (typeof sortings)[number];

/** Size buckets for one replica, in bytes, at round numbers. The last is open-ended. */
export const sizeSteps = [0, 1, 2 ** 20, 2 ** 30, 100 * 2 ** 30, 2 ** 40] as const;

/** A group of rows and the value that they share, which is `null` if unknown or absent. */
export interface RowGroup {
  readonly key: string;
  /** The account, cluster, tags, leader or health; for `size`, an index into {@link sizeSteps}. */
  readonly value: string | null;
  readonly rows: readonly PlacementRow[];
}

export interface Arrangement {
  readonly group: Grouping;
  readonly sort: Sorting;
  readonly descending: boolean;
  /** Search terms, all of which must match. */
  readonly search: string;
}

/** Filters, groups and sorts the rows. Without a grouping there is one group, or none if no row matches. */
export function arrange(rows: readonly PlacementRow[], arrangement: Arrangement): readonly RowGroup[] {
  return new Arranger().arrange(rows, arrangement);
}

/**
 * Arranges rows repeatedly. If their order is unchanged it only checks it, which for 10,000 rows takes a tenth of a
 * sort.
 */
export class Arranger {
  /** The previous sort order, as row indexes. */
  #places: readonly number[] = [];

  arrange(rows: readonly PlacementRow[], { group, sort, descending, search }: Arrangement): readonly RowGroup[] {
    const matches = matcherOf(search);
    this.#places = sorted(rows, sort, descending, this.#places);
    const groups = new Map<string, PlacementRow[]>();
    for (const place of this.#places) {
      const row = rows[place];
      if (row === undefined || !matches(row.text)) continue;
      const id = groupOf(row, group);
      const known = groups.get(id);
      if (known === undefined) groups.set(id, [row]);
      else known.push(row);
    }
    return [...groups.values()].map((own) => headed(own, group)).sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}

/** The indexes of `rows` in sort order. `before` is the previous order, reused if the length matches. */
function sorted(
  rows: readonly PlacementRow[],
  sort: Sorting,
  descending: boolean,
  before: readonly number[],
): readonly number[] {
  const places = before.length === rows.length ? [...before] : rows.map((_, place) => place);
  const sign = descending ? -1 : 1;
  const keys = keysOf(rows, sort);
  const names = rows.map(({ order }) => order);
  const compare = (a: number, b: number) =>
    (keys === null ? 0 : sign * compareKeys(keys, a, b)) || (keys === null ? sign : 1) * compareKeys(names, a, b);
  return places.every((place, at) => at === 0 || compare(places[at - 1] ?? 0, place) <= 0)
    ? places
    : places.sort(compare);
}

function compareKeys(keys: readonly (string | number)[], a: number, b: number): number {
  const [left, right] = [keys[a] ?? '', keys[b] ?? ''];
  return left < right ? -1 : left > right ? 1 : 0;
}

/** The primary sort keys; `null` to sort by name only. */
function keysOf(rows: readonly PlacementRow[], sort: Sorting): readonly (string | number)[] | null {
  switch (sort) {
    case 'name':
      return null;
    case 'tag':
      return rows.map(tagsOf);
    case 'leader': {
      const leaders = rows.map(({ leader }) => leader ?? '\uffff');
      const keys = new Map([...new Set(leaders)].map((name) => [name, naturalKey(name)]));
      return leaders.map((name) => keys.get(name) ?? '');
    }
    case 'size':
    case 'messages':
    case 'health':
    case 'behind':
    case 'survives':
      return rows.map((row) => numberOf(row, sort));
  }
}

const severity: Readonly<Record<HealthMark, number>> = { ok: 0, busy: 1, unknown: 2, warn: 3, crit: 4 };

function numberOf(row: PlacementRow, sort: 'size' | 'messages' | 'health' | 'behind' | 'survives'): number {
  switch (sort) {
    case 'size':
      return known(row.stream.state?.bytes);
    case 'messages':
      return known(row.stream.state?.messages);
    case 'health':
      return severity[row.stream.mark];
    case 'behind':
      return known(furthestBehind(row));
    case 'survives':
      return survivalRank(row);
  }
}

/** Unknown values sort before zero. */
const known = (value: Count | null | undefined) => (value === null || value === undefined ? -1 : approximate(value));

/** The largest message lag among the replicas; `null` if none is known. */
export function furthestBehind({ cells }: PlacementRow): Count | null {
  let highest: Count | null = null;
  for (const { replica } of cells) {
    if (replica?.store.kind === 'behind') highest = max(highest ?? 0, replica.store.messages);
    else if (replica?.store.kind === 'complete') highest = highest ?? 0;
  }
  return highest;
}

/** Worst first: unavailable, no quorum, unknown, then by fault tolerance. */
export function survivalRank({ survival }: PlacementRow): number {
  switch (survival.kind) {
    case 'unreachable':
      return -3;
    case 'noQuorum':
      return -2;
    case 'unknown':
      return -1;
    case 'losses':
      return survival.more;
  }
}

/** The grouping key. Called for every row, so it avoids allocation. */
function groupOf(row: PlacementRow, group: Grouping): string {
  const { stream } = row;
  switch (group) {
    case '':
      return '';
    case 'account':
      return stream.account;
    case 'cluster':
      return stream.cluster ?? '';
    case 'tag':
      return tagsOf(row);
    case 'leader':
      return row.leader ?? '';
    case 'size':
      return String(sizeStep(stream.state?.bytes));
    case 'health':
      return conditionOf(stream);
    case 'replicas':
      return String(stream.configuredReplicas);
  }
}

function headed(rows: readonly PlacementRow[], group: Grouping): RowGroup {
  const [first] = rows;
  return { ...(first === undefined ? named(null) : headOf(first, group)), rows };
}

function headOf(row: PlacementRow, group: Grouping): { readonly key: string; readonly value: string | null } {
  const { stream } = row;
  switch (group) {
    case '':
      return { key: '', value: null };
    case 'account':
      return { key: `${naturalKey(stream.accountName)}\n${stream.account}`, value: stream.accountName };
    case 'cluster':
      return named(stream.cluster);
    case 'tag':
      return named(tagsOf(row) || null);
    case 'leader':
      return named(row.leader);
    case 'size': {
      const step = sizeStep(stream.state?.bytes);
      return step === null ? named(null) : { key: String(sizeSteps.length - step), value: String(step) };
    }
    case 'health':
      return { key: `${9 - severity[stream.mark]}${conditionOf(stream)}`, value: conditionOf(stream) };
    case 'replicas':
      return stream.configuredReplicas === null ? named(null) : named(String(stream.configuredReplicas));
  }
}

function named(value: string | null) {
  return { key: value === null ? '\uffff' : naturalKey(value) + '\n' + value, value };
}

/** A stream's placement tags as one string. */
function tagsOf({ stream }: PlacementRow): string {
  const tags = stream.config?.placementTags;
  return tags === undefined || tags.length === 0 ? '' : tags.toSorted().join(' ');
}

function sizeStep(bytes: Count | undefined): number | null {
  if (bytes === undefined) return null;
  return sizeSteps.findLastIndex((least) => approximate(bytes) >= least);
}
