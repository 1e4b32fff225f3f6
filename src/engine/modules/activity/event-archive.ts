import { isRoutine, shelfOf, type ActivityRow, type ActivityShelf } from '#domain/actions/audit/activity.ts';
import type { EntryOutline } from '#domain/actions/audit/activity-filter.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { historyLength } from '#domain/cluster/model/history-query.ts';

/** In MiB of memory, 32 in all. One restart of a large cluster causes thousands of elections. */
const room: Readonly<Record<ActivityShelf, number>> = {
  elections: 14,
  outages: 5,
  streams: 5,
  routine: 3,
  consumers: 1,
  messages: 1,
  logins: 1,
  servers: 1,
  own: 1,
};

/** Measured in V8. A shared value is held as itself and as its key. */
const entryBytes = 80;
const sharedBytes = (key: string) => 200 + 2 * key.length;

export type EntryTarget = Pick<ActivityRow, 'subject' | 'place'>;

/** An entry shares its target with the others about that target, and all else with those that say the same. */
export interface ArchivedEvent {
  readonly at: LocalMs;
  readonly target: EntryTarget;
  /** The entry without its target, as if it had first occurred at time 0. */
  readonly pattern: ActivityRow;
}

/** Holds equal values once, for as long as they are used. */
class Pool<Value extends object> {
  bytes = 0;
  readonly #byKey = new Map<string, Value>();
  readonly #uses = new Map<Value, number>();

  take(given: Value): Value {
    const value = this.#uses.has(given) ? given : this.#equalTo(given);
    this.#uses.set(value, (this.#uses.get(value) ?? 0) + 1);
    return value;
  }

  release(value: Value): void {
    const uses = (this.#uses.get(value) ?? 1) - 1;
    this.#uses.set(value, uses);
    if (uses > 0) return;
    const key = JSON.stringify(value);
    this.#uses.delete(value);
    this.#byKey.delete(key);
    this.bytes -= sharedBytes(key);
  }

  #equalTo(value: Value): Value {
    const key = JSON.stringify(value);
    const known = this.#byKey.get(key);
    if (known) return known;
    this.#byKey.set(key, value);
    this.bytes += sharedBytes(key);
    return value;
  }
}

/** The archived entries of one group. */
export class ArchiveShelf {
  /** Oldest first. */
  readonly entries: ArchivedEvent[] = [];
  version = 0;
  /** The time of the latest entry that was dropped for lack of room. */
  droppedUntil: LocalMs | null = null;
  readonly #targets = new Pool<EntryTarget>();
  readonly #patterns = new Pool<ActivityRow>();

  constructor(private readonly maxBytes: number) {}

  add({ at, target, pattern }: ArchivedEvent): void {
    this.entries.push({ at, target: this.#targets.take(target), pattern: this.#patterns.take(pattern) });
    this.version += 1;
    while (this.entries.length * entryBytes + this.#targets.bytes + this.#patterns.bytes > this.maxBytes)
      // Many at once, because each removal moves all others.
      this.droppedUntil = this.#dropOldest(Math.ceil(this.entries.length / 50));
  }

  expire(before: number): void {
    const first = this.entries.findIndex(({ at }) => at >= before);
    const count = first < 0 ? this.entries.length : first;
    if (count === 0) return;
    this.#dropOldest(count);
    this.droppedUntil = null;
  }

  /** The latest `limit` that are wanted, oldest first, without ids. */
  select(isWanted: (row: EntryOutline) => boolean, limit: number): readonly ActivityRow[] {
    const rows: ActivityRow[] = [];
    for (const { at, target, pattern } of this.entries.toReversed()) {
      if (rows.length >= limit) break;
      const { kind, from, to, account } = pattern;
      const { subject, place } = target;
      const since = localMs(at - pattern.at);
      if (isWanted({ kind, from, to, account, subject, place, since, at }))
        rows.push({ ...pattern, ...target, since, at });
    }
    return rows.reverse();
  }

  #dropOldest(count: number): LocalMs | null {
    const dropped = this.entries.splice(0, count);
    for (const { target, pattern } of dropped) {
      this.#targets.release(target);
      this.#patterns.release(pattern);
    }
    this.version += 1;
    return dropped.at(-1)?.at ?? null;
  }
}

/** The entries that later ones have displaced from the timeline, for 14 days and within a fixed size. */
export class EventArchive {
  readonly shelves = new Map<ActivityShelf, ArchiveShelf>();

  get version(): number {
    return [...this.shelves.values()].reduce((sum, { version }) => sum + version, 0);
  }

  shelf(name: ActivityShelf): ArchiveShelf {
    const shelf = this.shelves.get(name) ?? new ArchiveShelf(room[name] * 1024 * 1024);
    this.shelves.set(name, shelf);
    return shelf;
  }

  add(row: ActivityRow): void {
    if (isRoutine(row) && row.kind !== 'consumerElection') return;
    const { at, since, subject, place } = row;
    const pattern = {
      ...row,
      id: '',
      subject: '',
      place: null,
      since: localMs(0),
      at: localMs(Math.max(0, at - since)),
    };
    this.shelf(shelfOf(row)).add({ at, target: { subject, place }, pattern });
  }

  expire(now: LocalMs): void {
    for (const shelf of this.shelves.values()) shelf.expire(now - historyLength);
  }
}
