import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { auditedSubject, isOperation, natureOf } from '#domain/actions/audit/operation.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { groupedOnce } from '#lib/grouped-once.ts';

type Entries = ReadonlyMap<string, AuditEntry>;

/** It is about Conclave's own state. The list of failed messages is the one part of that which tenants share. */
function isProviders(command: AuditEntry['command']): boolean {
  return isOperation(command) && natureOf(command) === 'own' && !command.kind.startsWith('failures');
}

/** An entry that may be of another cluster is no tenant's. */
const entriesOf = groupedOnce(
  (all: Entries) => all.values(),
  ({ command, clusterUncertain }) =>
    clusterUncertain || isProviders(command) ? null : auditedSubject(command).account,
);

/** An unchanged entry keeps its identity. */
const shown = new WeakMap<AuditEntry, AuditEntry>();

/** The actions on one account's streams and consumers, without the provider's people and the user that sent them. */
export function tenantAudit(all: Entries, account: AccountId): Entries {
  return new Map(entriesOf(all, account).map((entry) => [entry.id, tenantEntry(entry)]));
}

function tenantEntry(source: AuditEntry): AuditEntry {
  const { id, at, command, request, before, end } = source;
  const { person, tenant } = source.actor;
  const isOwn = person !== undefined && tenant === auditedSubject(command).account;
  const actor = { ...(isOwn && { person }), user: null, account: null };
  const entry = shown.get(source) ?? { id, at, actor, command, request, before, end };
  shown.set(source, entry);
  return entry;
}
