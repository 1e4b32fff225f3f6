import type { ActivityEvent, ActivityRow } from '#domain/actions/audit/activity.ts';
import { accountOfEntry, type EntryOutline } from '#domain/actions/audit/activity-filter.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { conclaveClientName } from '#domain/cluster/model/client-list.ts';
import { groupedOnce } from '#lib/grouped-once.ts';
import { oncePer } from '#lib/once-per.ts';
import { latestOfEachShelf, type EventAudience } from './event-reader.ts';

type Rows = ReadonlyMap<string, ActivityRow>;

/** What every tenant is told: a server went or came back, or Conclave was not watching. */
const commonKinds: readonly ActivityRow['kind'][] = [
  'silence',
  'return',
  'restart',
  'shutdown',
  'lameduck',
  'serverRemoved',
  'notRunning',
  'link',
];

const everyone = Symbol('everyone');

function audienceOf(row: EntryOutline): AccountId | typeof everyone | null {
  return commonKinds.includes(row.kind) ? everyone : accountOfEntry(row);
}

const entriesFor = groupedOnce(
  (rows: Rows) => [...rows.values()].entries(),
  ([, row]) => audienceOf(row),
);

/** One account's part of the timeline. An entry stays when those of other accounts displace it from the cluster's. */
export class TenantActivity implements EventAudience {
  #source: Rows | null = null;
  /** The cluster's entries, the latest last. */
  #entries: Rows = new Map();
  #rows: Rows = new Map();

  constructor(private readonly account: AccountId) {}

  readonly sees = (row: EntryOutline): boolean => [everyone, this.account].some((one) => one === audienceOf(row));
  readonly shown = oncePer((row: ActivityRow) => tenantEntry(row, this.account));

  /** The same map until one of the account's entries changes. */
  of(all: Rows): Rows {
    if (all === this.#source) return this.#rows;
    this.#source = all;
    const changed = [...entriesFor(all, everyone), ...entriesFor(all, this.account)]
      .filter(([, source]) => this.#entries.get(source.id) !== source)
      .sort(([a], [b]) => a - b);
    if (changed.length === 0) return this.#rows;

    const entries = new Map(this.#entries);
    for (const [, source] of changed) {
      entries.delete(source.id);
      entries.set(source.id, source);
    }
    this.#entries = latestOfEachShelf(entries);
    return (this.#rows = new Map([...this.#entries].map(([id, source]) => [id, this.shown(source)])));
  }
}

/** Without the person, who may be one of the provider's, and without the service's own client or another account's. */
function tenantEntry(source: ActivityRow, tenant: AccountId): ActivityRow {
  const { id, at, times, since, subject, place, from, to, account, client, changes, amount, sequence } = source;
  return {
    ...eventOf(source),
    id,
    at,
    times,
    since,
    subject,
    place,
    from,
    to,
    ...(account === undefined ? {} : { account }),
    ...(client?.account === tenant && client.name !== conclaveClientName ? { client } : {}),
    ...(changes === undefined ? {} : { changes }),
    ...(amount === undefined ? {} : { amount }),
    ...(sequence === undefined ? {} : { sequence }),
    ...(source.isPolled && { isPolled: true }),
    ...(source.isRoutine && { isRoutine: true }),
  };
}

function eventOf(row: ActivityEvent): ActivityEvent {
  if (row.kind === 'action') return { kind: row.kind, action: row.action, outcome: row.outcome };
  if (row.kind === 'link') return { kind: row.kind, state: row.state };
  if (row.kind === 'dropped') return { kind: row.kind, group: row.group };
  if (row.kind === 'flood') return { kind: row.kind, channel: row.channel };
  return row.kind === 'notRunning' ? { kind: 'notRunning' } : { kind: row.kind };
}
