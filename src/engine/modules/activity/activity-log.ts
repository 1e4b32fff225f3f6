import {
  eventIdOf,
  maxEntries,
  shelfOf,
  type ActivityEvent,
  type ActivityFacts,
  type ActivityRow,
  type ActivityShelf,
} from '#domain/actions/audit/activity.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { EventArchive } from './event-archive.ts';

/** A repetition after a longer time gets an entry of its own (ms). */
const maxRepeatGap: DurationMs = 3_600_000;

export type ActivityEntry = ActivityEvent &
  Pick<ActivityFacts, 'at' | 'subject'> &
  Partial<Omit<ActivityFacts, 'id' | 'times'>>;

/** The entries of the timeline, bounded, with repetitions folded into one. */
export class ActivityLog {
  /** Another one once an earlier run's entries are restored. */
  archive = new EventArchive();
  /** The latest last. */
  readonly #rows = new Map<string, ActivityRow>();
  /** The ids in each group, the latest last, with their threads. */
  readonly #groups = new Map<ActivityShelf, Map<string, string | null>>();
  /** The id of each thread's latest entry. */
  readonly #threads = new Map<string, string>();
  #snapshot: ReadonlyMap<string, ActivityRow> | null = null;

  /** The same map until something changes. */
  get rows(): ReadonlyMap<string, ActivityRow> {
    return (this.#snapshot ??= new Map(this.#rows));
  }

  /** An entry repeats the latest one of its `thread` if the two are of the same kind. */
  add(entry: ActivityEntry, thread: string | null = null): void {
    const last = thread === null ? undefined : this.#rows.get(this.#threads.get(thread) ?? '');
    const row = { times: 1, since: entry.at, place: null, from: null, to: null, ...entry };
    if (last?.kind !== row.kind || Math.abs(row.at - last.at) > maxRepeatGap) {
      this.#put({ ...row, id: eventIdOf(row, this.#rows) }, thread);
      return;
    }
    const amount = row.amount === undefined ? {} : { amount: row.amount + (last.amount ?? 0) };
    this.#remove(last);
    this.#put({ ...row, id: last.id, since: last.since, times: last.times + 1, ...amount }, thread);
  }

  /** The thread's next entry repeats none of its earlier ones. */
  endThread(thread: string): void {
    this.#threads.delete(thread);
  }

  /** Later entries about this subject repeat none of the earlier ones. Only the place tells namesakes apart. */
  endThreadsOf({ subject, place }: Pick<ActivityFacts, 'subject' | 'place'>): void {
    for (const [thread, id] of this.#threads) {
      const row = this.#rows.get(id);
      if (row?.subject === subject && deepEqual(row.place, place)) this.#threads.delete(thread);
    }
  }

  /** Puts the entries of an earlier run, oldest first, before this run's. Nothing repeats them. */
  restore(earlier: readonly ActivityRow[], archive = new EventArchive()): void {
    const ownArchive = this.archive;
    this.archive = archive;
    const own = [...this.#rows.values()].map((row) => [row, this.#groupOf(row).get(row.id) ?? null] as const);
    for (const [row] of own) this.#remove(row);
    // A file may have numbers for ids, which held for one run only.
    for (const row of earlier) this.#put(row.id.includes('-') ? row : { ...row, id: eventIdOf(row, this.#rows) }, null);
    for (const [name, { entries }] of ownArchive.shelves) for (const entry of entries) archive.shelf(name).add(entry);
    for (const [row, thread] of own) this.#put(row, thread);
  }

  #put(row: ActivityRow, thread: string | null): void {
    const group = this.#groupOf(row).set(row.id, thread);
    this.#rows.set(row.id, row);
    if (thread !== null) this.#threads.set(thread, row.id);
    this.#snapshot = null;
    const oldest = group.size > maxEntries ? this.#rows.get(group.keys().next().value ?? '') : undefined;
    if (oldest === undefined) return;
    this.#remove(oldest);
    this.archive.add(oldest);
  }

  #remove(row: ActivityRow): void {
    const group = this.#groupOf(row);
    const thread = group.get(row.id);
    if (thread != null && this.#threads.get(thread) === row.id) this.#threads.delete(thread);
    group.delete(row.id);
    this.#rows.delete(row.id);
  }

  #groupOf(row: ActivityRow): Map<string, string | null> {
    const name = shelfOf(row);
    const group = this.#groups.get(name) ?? new Map<string, string | null>();
    this.#groups.set(name, group);
    return group;
  }
}
