import { compare, type Count } from '#domain/base/count.ts';
import { alone, groupByApplication, type ClientGroup } from '#domain/cluster/model/applications.ts';
import type { Client } from '#domain/cluster/model/client-list.ts';

export type ClientView = 'applications' | 'connections' | 'leafNodes' | 'closed';

/** A connection, or an application with several. */
export interface ClientRow extends ClientGroup {
  /** `child`: a connection below its expanded application. */
  readonly place: 'single' | 'collapsed' | 'expanded' | 'child';
}

/** Slow ones first, the slowest on top; the others stay in the list's order, which is the same in every poll. */
function slowFirst(a: ClientGroup, b: ClientGroup): number {
  return compare(backlog(b), backlog(a));
}

function backlog({ slow, pendingBytes }: ClientGroup): Count {
  return slow > 0 ? pendingBytes : -1;
}

function latestFirst(a: ClientGroup, b: ClientGroup): number {
  return (b.clients[0].closedAt ?? 0) - (a.clients[0].closedAt ?? 0);
}

/** The rows of a view. `sorted` applies the user's order, to applications and within the expanded one. */
export function clientRows(
  clients: readonly Client[],
  view: ClientView,
  expanded: string,
  sorted: (rows: readonly ClientRow[]) => readonly ClientRow[],
): readonly ClientRow[] {
  const arranged = (groups: readonly ClientGroup[], place: (group: ClientGroup) => ClientRow['place']) =>
    sorted(
      groups.toSorted(view === 'closed' ? latestFirst : slowFirst).map((group) => ({ ...group, place: place(group) })),
    );
  if (view !== 'applications') return arranged(clients.map(alone), () => 'single');
  const placeOf = ({ key, clients: { length } }: ClientGroup) =>
    length === 1 ? 'single' : key === expanded ? 'expanded' : 'collapsed';
  return arranged(groupByApplication(clients), placeOf).flatMap((row) =>
    row.place === 'expanded' ? [row, ...arranged(row.clients.map(alone), () => 'child')] : [row],
  );
}

export function isApplication({ place }: ClientRow): boolean {
  return place === 'collapsed' || place === 'expanded';
}

export function addressOf({ ip, port }: Client): string | null {
  if (ip === null) return null;
  return port === null ? ip : `${ip.includes(':') ? `[${ip}]` : ip}:${String(port)}`;
}

export function libraryOf({ language, version }: Client): string | null {
  return [language, version].filter((part) => part !== null).join(' ') || null;
}
