import { createContext, use, useCallback, useState, type ReactNode } from 'react';
import { fewNames, noSiblings, Siblings } from '#lib/names/siblings.ts';
import { eachInSteps, mapInSteps, type Steps } from '#lib/steps.ts';
import { useSteps } from '#ui/use-steps.ts';

/** Names are told apart from others of their kind. */
export type NameKind =
  | 'server'
  | 'cluster'
  | 'account'
  | 'stream'
  | 'consumer'
  | 'subject'
  | 'client'
  | 'user'
  | 'zone'
  | 'other';

/** The names in a row, by kind. */
export type NameReaders<Row> = {
  readonly [Kind in NameKind]?: (row: Row) => string | readonly string[] | null | undefined;
};

type SiblingsByKind = ReadonlyMap<string, Siblings>;

export const SiblingsContext = createContext<SiblingsByKind | null>(null);

export function useSiblings(kind: NameKind): Siblings {
  return use(SiblingsContext)?.get(kind) ?? noSiblings;
}

interface NameScopeProps<Row> {
  /** All rows, so that no label depends on scrolling, sorting or a filter. */
  readonly rows: readonly Row[];
  readonly names: NameReaders<Row> | readonly NameReaders<Row>[];
  readonly children: ReactNode;
}

/** Adds to the siblings of the names inside it. With a long list, its content appears after a moment. */
export function NameScope<Row>({ rows, names, children }: NameScopeProps<Row>) {
  const siblings = useSiblingsWith(rows, names);
  return siblings && <SiblingsContext value={siblings}>{children}</SiblingsContext>;
}

/** The siblings from around and those in these rows. `null` until a long list has been read for the first time. */
export function useSiblingsWith<Row>(rows: readonly Row[], names: NameScopeProps<Row>['names']): SiblingsByKind | null {
  const outer = use(SiblingsContext);
  const [index] = useState(() => new NameIndex());
  const read = useCallback(() => index.read(outer, rows, [names].flat()), [index, outer, rows, names]);
  return useSteps(read, rows.length > fewNames);
}

/** Rows change with every poll, their names rarely. Only then is there a new result, and labels are made again. */
class NameIndex {
  #last: SiblingsByKind = new Map();

  *read<Row>(
    outer: SiblingsByKind | null,
    rows: readonly Row[],
    readers: readonly NameReaders<Row>[],
  ): Steps<SiblingsByKind> {
    const added = new Map<string, Set<string>>();
    for (const [kind, read] of readers.flatMap((byKind) => Object.entries(byKind))) {
      const names = added.get(kind) ?? new Set();
      added.set(kind, names);
      yield* eachInSteps(rows, (row) => {
        const found = read(row) ?? [];
        for (const name of typeof found === 'string' ? [found] : found) names.add(name);
      });
    }
    const all = new Map(outer);
    for (const [kind, names] of added) {
      const around = outer?.get(kind) ?? noSiblings;
      for (const name of around.names) names.add(name);
      yield;
      const siblings = yield* siblingsOf(names, [around, this.#last.get(kind)]);
      yield* siblings.prepare();
      all.set(kind, siblings);
    }
    if (all.size !== this.#last.size || [...all].some(([kind, one]) => one !== this.#last.get(kind))) this.#last = all;
    return this.#last;
  }
}

/** One of the known, if it has just these names. */
function* siblingsOf(names: ReadonlySet<string>, known: readonly (Siblings | undefined)[]): Steps<Siblings> {
  for (const one of known) {
    if (one?.names.length !== names.size) continue;
    const found = yield* mapInSteps(one.names, (name) => names.has(name));
    if (!found.includes(false)) return one;
  }
  return new Siblings([...names]);
}
