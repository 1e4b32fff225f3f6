/** What has been read from a history, for as long as a page asks for it. */
export class Reads<Value> {
  readonly #reads = new Map<string, { sources: readonly unknown[]; value: Value; isWanted: boolean }>();

  /** Reads again only if one of the sources has changed. */
  get(key: string, sources: readonly unknown[], read: (known: Value | undefined) => Value): Value {
    const known = this.#reads.get(key);
    const isCurrent = known?.sources.every((source, index) => source === sources[index]);
    const value = known && isCurrent ? known.value : read(known?.value);
    this.#reads.set(key, { sources, value, isWanted: true });
    return value;
  }

  /** Every watch asks once for each model. */
  dropUnwanted(): void {
    for (const [key, read] of this.#reads) {
      if (!read.isWanted) this.#reads.delete(key);
      read.isWanted = false;
    }
  }
}
