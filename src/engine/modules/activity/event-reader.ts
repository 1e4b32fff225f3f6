import {
  eventIdOf,
  maxEntries,
  shelfOf,
  type ActivityRow,
  type ActivityShelf,
} from '#domain/actions/audit/activity.ts';
import { isSelected, type EntryOutline } from '#domain/actions/audit/activity-filter.ts';
import { keepMapIdentity } from '#domain/base/equality.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { Reads } from '#engine/session/reads.ts';
import type { ActivityLog } from './activity-log.ts';
import type { ArchiveShelf } from './event-archive.ts';

type Rows = ReadonlyMap<string, ActivityRow>;

/** Whose entries are read: a tenant's, or all. */
export interface EventAudience {
  readonly sees: (row: EntryOutline) => boolean;
  readonly shown: (row: ActivityRow) => ActivityRow;
}

const everyone: EventAudience = { sees: () => true, shown: (row) => row };

/** Selects from the timeline and its archive, for as long as pages ask. */
export class EventReader {
  readonly #archived = new Reads<readonly ActivityRow[]>();
  readonly #selections = new Reads<Rows>();

  constructor(
    private readonly log: ActivityLog,
    private readonly audience = everyone,
  ) {}

  update(): void {
    this.#archived.dropUnwanted();
    this.#selections.dropUnwanted();
  }

  /** The latest entries of each group that match. `recent`: the audience's part of the timeline. */
  select(recent: Rows, query: HistoryQuery | undefined): Rows {
    if (query === undefined) return recent;
    const key = JSON.stringify(query);
    const archived = [...this.log.archive.shelves].map(([name, shelf]) =>
      this.#archived.get(`${name} ${key}`, [shelf, shelf.version], () => this.#read(name, shelf, query)),
    );
    return this.#selections.get(key, [recent, archived.length, ...archived], (known) => {
      const all = [...archived.flat(), ...[...recent.values()].filter((row) => isSelected(row, query))];
      const wanted = all.filter(({ id }) => (query.event ?? id) === id);
      return keepMapIdentity(known, latestOfEachShelf(new Map(wanted.map((row) => [row.id, row]))));
    });
  }

  #read(name: ActivityShelf, shelf: ArchiveShelf, query: HistoryQuery): readonly ActivityRow[] {
    const { sees, shown } = this.audience;
    const found = shelf.select(
      (row) => isSelected(row, query) && sees(row),
      query.event === undefined ? maxEntries : Infinity,
    );
    const isOfInterest = name !== 'logins' || (this.audience === everyone && query.part === undefined);
    const dropped = isOfInterest ? droppedEntry(name, shelf).filter((row) => isSelected(row, query)) : [];
    const rows = new Map<string, ActivityRow>();
    for (const row of [...dropped, ...found.map(shown)]) {
      const id = eventIdOf(row, rows);
      rows.set(id, { ...row, id });
    }
    return [...rows.values()];
  }
}

function droppedEntry(name: ActivityShelf, { droppedUntil: at }: ArchiveShelf): readonly ActivityRow[] {
  if (at === null) return [];
  const group = name === 'routine' ? ({ group: 'elections', isRoutine: true } as const) : { group: name };
  return [
    { kind: 'dropped', ...group, id: '', at, since: at, times: 1, subject: '', place: null, from: null, to: null },
  ];
}

/** `rows`: oldest first. */
export function latestOfEachShelf(rows: Rows): Rows {
  const counts = new Map<ActivityShelf, number>();
  const kept = [...rows].reverse().filter(([, row]) => {
    const count = (counts.get(shelfOf(row)) ?? 0) + 1;
    counts.set(shelfOf(row), count);
    return count <= maxEntries;
  });
  return new Map(kept.reverse());
}
