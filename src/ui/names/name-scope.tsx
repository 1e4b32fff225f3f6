import { createContext, use, useMemo, useState, type ReactNode } from 'react';
import { noSiblings, Siblings } from '../../lib/names/siblings';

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

const SiblingsContext = createContext<SiblingsByKind>(new Map());

export function useSiblings(kind: NameKind): Siblings {
  return use(SiblingsContext).get(kind) ?? noSiblings;
}

interface NameScopeProps<Row> {
  /** All rows, so that no label depends on scrolling, sorting or a filter. */
  readonly rows: readonly Row[];
  readonly names: NameReaders<Row> | readonly NameReaders<Row>[];
  readonly children: ReactNode;
}

/** Adds to the siblings of the names inside it. */
export function NameScope<Row>({ rows, names, children }: NameScopeProps<Row>) {
  const outer = use(SiblingsContext);
  const current = useMemo(() => withNames(outer, rows, [names].flat()), [outer, rows, names]);
  // Rows change with every poll, their names rarely. Only then are the labels made again.
  const [kept, setKept] = useState(current);
  const isKept = useMemo(() => haveSameNames(kept, current), [kept, current]);
  if (!isKept) setKept(current);
  return <SiblingsContext value={kept}>{children}</SiblingsContext>;
}

function withNames<Row>(outer: SiblingsByKind, rows: readonly Row[], readers: readonly NameReaders<Row>[]) {
  const all = new Map(outer);
  for (const [kind, read] of readers.flatMap((byKind) => Object.entries(byKind))) {
    const names = [...(all.get(kind)?.names ?? [])];
    for (const row of rows) {
      const found = read(row) ?? [];
      if (typeof found !== 'string') names.push(...found);
      else if (found !== names.at(-1)) names.push(found);
    }
    all.set(kind, new Siblings(names));
  }
  return all;
}

function haveSameNames(a: SiblingsByKind, b: SiblingsByKind): boolean {
  return [...b].every(([kind, { names }]) => {
    const before = a.get(kind)?.names;
    return before === names || (before?.length === names.length && names.every((name, at) => name === before[at]));
  });
}
