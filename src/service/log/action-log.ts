import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { auditedSubject } from '#domain/actions/audit/operation.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { AuditStore } from '#engine/storage/audit-store.ts';
import type { Terminal } from '#service/terminal.ts';
import { RecentKeys } from './recent-keys.ts';

/** An entry is stored again whenever the audit stream has taken more of it. */
const repeatsWithin: DurationMs = 24 * 3_600_000;

/** Logs each audited action when it is requested and when it ends, also if its entry cannot be stored. */
export function withActionLog(store: AuditStore, terminal: Terminal, clock: Pick<Clock, 'now'>): AuditStore {
  const logged = new RecentKeys(repeatsWithin);
  const isNew = ({ id, end }: AuditEntry) => logged.isNew(`${id} ${end?.outcome.kind ?? ''}`, clock.now());
  return {
    isMandatory: store.isMandatory === true,
    async load(cluster) {
      const entries = await store.load(cluster);
      for (const entry of entries) isNew(entry);
      return entries;
    },
    put(cluster, entry) {
      if (isNew(entry)) logAction(entry, terminal);
      return store.put(cluster, entry);
    },
  };
}

/** Without the request and the server's words, which may hold subjects, keys and other contents. */
function logAction({ id, actor: { person }, command, end }: AuditEntry, terminal: Terminal): void {
  const { account, names } = auditedSubject(command);
  const outcome = end?.outcome;
  const what = `${command.kind} ${('item' in command ? names.slice(0, -1) : names).join(' > ')}`.trim();
  const log = outcome === undefined || outcome.kind === 'verified' ? terminal.say : terminal.warn;
  log(outcome === undefined ? `Requested: ${what}.` : `Ended: ${what}.`, {
    event: 'action',
    person,
    account: account ?? undefined,
    action: command.kind,
    outcome: outcome?.kind,
    reason: outcome && 'reason' in outcome ? outcome.reason : undefined,
    code: (outcome?.kind === 'failed' && outcome.code) || undefined,
    id,
  });
}
