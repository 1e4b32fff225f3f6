import { eachInSteps, finish, type Steps } from '#lib/steps.ts';

/** Stands for one or more characters that a label leaves out. */
export const gap = '…';

/** This many names are searched within a millisecond. */
export const fewNames = 500;

/**
 * The names that a label must not be mistaken for. A prefix tree that grows only along the names that are asked about,
 * so a screenful of a long list costs little.
 */
export class Siblings {
  readonly names: readonly string[];
  #fork: Fork | null = null;
  #byEnding: ReadonlyMap<string, readonly string[]> | null = null;

  constructor(names: readonly string[]) {
    this.names = names;
  }

  /** Does ahead of time what would make the first label of a long list slow. */
  *prepare(): Steps<void> {
    const waiting: Siblings[] = [this];
    for (const part of waiting) {
      if (part.names.length <= fewNames) continue;
      part.#fork ??= yield* forkOf(part.names);
      for (const [next, branch] of part.#fork.branches) if (next !== '') waiting.push(branch);
      yield;
    }
    this.#byEnding ??= yield* grouped(this.names, endingOf);
  }

  /** Each place at which others part from this name, from left to right, with the siblings up to there. */
  differences(name: string): readonly { readonly at: number; readonly from: Siblings }[] {
    if (this.names.length === 0) return [];
    const { stem, branches } = (this.#fork ??= finish(forkOf(this.names)));
    if (!name.startsWith(stem)) return [{ at: sharedStart(name, stem), from: this }];
    const next = name.charAt(stem.length);
    const own = branches.get(next);
    const later = next === '' ? [] : (own?.differences(name) ?? []);
    return own !== undefined && branches.size === 1 ? later : [{ at: stem.length, from: this }, ...later];
  }

  /** Whether a label of `name` could also stand for another. */
  isAmbiguous(label: string, name: string): boolean {
    const [head = '', ...middle] = label.split(gap);
    const tail = middle.pop();
    if (tail === undefined) return false;
    return this.#mayEndWith(tail).some((other) => {
      if (!other.endsWith(tail) || !other.startsWith(head) || other === name) return false;
      let end = head.length;
      for (const piece of middle) {
        const start = other.indexOf(piece, end + 1);
        if (start < 0) return false;
        end = start + piece.length;
      }
      return end < other.length - tail.length;
    });
  }

  #mayEndWith(tail: string): readonly string[] {
    return tail.length < 2 ? this.names : (this.#endings().get(endingOf(tail)) ?? []);
  }

  #endings(): ReadonlyMap<string, readonly string[]> {
    return (this.#byEnding ??= finish(grouped(this.names, endingOf)));
  }
}

export const noSiblings = new Siblings([]);

interface Fork {
  /** What all names start with. */
  readonly stem: string;
  /** By the character after the stem. */
  readonly branches: ReadonlyMap<string, Siblings>;
}

function* forkOf(names: readonly string[]): Steps<Fork> {
  let stem = names[0] ?? '';
  yield* eachInSteps(names, (name) => {
    if (name.slice(0, stem.length) !== stem) stem = stem.slice(0, sharedStart(stem, name));
  });
  const groups = yield* grouped(names, (name) => name.charAt(stem.length));
  return { stem, branches: new Map([...groups].map(([next, group]) => [next, new Siblings(group)])) };
}

const endingOf = (name: string) => name.slice(-2);

function* grouped(
  names: readonly string[],
  keyOf: (name: string) => string,
): Steps<ReadonlyMap<string, readonly string[]>> {
  const groups = new Map<string, string[]>();
  yield* eachInSteps(names, (name) => {
    const group = groups.get(keyOf(name));
    if (group === undefined) groups.set(keyOf(name), [name]);
    else group.push(name);
  });
  return groups;
}

function sharedStart(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}
