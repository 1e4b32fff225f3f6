import {
  groupOf,
  maxEntries,
  isRoutine,
  type ActivityEvent,
  type ActivityRow,
} from '../../../domain/actions/audit/activity';
import { consumerPlace, streamPlace, type AccountId } from '../../../domain/base/ids';
import { conclaveClientName } from '../../../domain/cluster/model/client-list';
import { groupedOnce } from '../../../lib/grouped-once';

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

function audienceOf({ kind, place, account }: ActivityRow): AccountId | typeof everyone | undefined {
  if (commonKinds.includes(kind)) return everyone;
  if (place?.kind === 'stream') return streamPlace(place.stream).account;
  return place?.kind === 'consumer' ? streamPlace(consumerPlace(place.consumer).stream).account : account;
}

const entriesFor = groupedOnce(
  (rows: Rows) => [...rows.values()].entries(),
  ([, row]) => audienceOf(row),
);

/** One account's part of the timeline. An entry stays when those of other accounts displace it from the cluster's. */
export class TenantActivity {
  readonly #account: AccountId;
  /** By the id in the cluster's timeline, the latest last. */
  readonly #entries = new Map<string, { readonly source: ActivityRow; readonly row: ActivityRow }>();
  #source: Rows | null = null;
  #rows: Rows = new Map();
  /** The cluster's ids would show how much has happened in between. */
  #lastId = 0;

  constructor(account: AccountId) {
    this.#account = account;
  }

  /** The same map until one of the account's entries changes. */
  of(all: Rows): Rows {
    if (all === this.#source) return this.#rows;
    this.#source = all;
    const changed = [...entriesFor(all, everyone), ...entriesFor(all, this.#account)]
      .filter(([, source]) => this.#entries.get(source.id)?.source !== source)
      .sort(([a], [b]) => a - b);
    if (changed.length === 0) return this.#rows;
    for (const [, source] of changed) {
      const id = this.#entries.get(source.id)?.row.id ?? String((this.#lastId += 1));
      this.#entries.delete(source.id);
      this.#entries.set(source.id, { source, row: tenantEntry(source, id, this.#account) });
    }
    this.#dropOldest();
    return (this.#rows = new Map([...this.#entries.values()].map(({ row }) => [row.id, row])));
  }

  #dropOldest(): void {
    const counts = new Map<string, number>();
    for (const [id, { row }] of [...this.#entries].reverse()) {
      const group = isRoutine(row) ? 'routine' : groupOf(row);
      const count = (counts.get(group) ?? 0) + 1;
      counts.set(group, count);
      if (count > maxEntries) this.#entries.delete(id);
    }
  }
}

/** Without the person, who may be one of the provider's, and without the service's own client or another account's. */
function tenantEntry(source: ActivityRow, id: string, tenant: AccountId): ActivityRow {
  const { at, times, since, subject, place, from, to, account, client, changes, amount, sequence } = source;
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
  if (row.kind === 'flood') return { kind: row.kind, channel: row.channel };
  return row.kind === 'notRunning' ? { kind: 'notRunning' } : { kind: row.kind };
}
