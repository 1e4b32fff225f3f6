import { plainJson } from '#lib/plain-json.ts';
import type { AuditEntry } from './entry.ts';

/**
 * An entry as published to the audit stream, twice: the intent before anything is sent, then the outcome. One JSON
 * object, with times as RFC 3339 in UTC. Contains no credentials, and nothing from the response but the outcome.
 */
export function auditRecord(entry: AuditEntry, cluster: string): string {
  const { id, at, actor, command, request, before, end } = entry;
  const phase = end === null ? 'intent' : end.outcome.kind === 'aborted' ? 'aborted' : 'result';
  return plainJson({
    v: 1,
    id,
    ts: new Date(end?.at ?? at).toISOString(),
    client: 'conclave',
    cluster,
    actor,
    phase,
    ...(entry.emergency && { emergency: true }),
    action: command.kind,
    params: command,
    request,
    before,
    ...(end === null ? {} : { outcome: end.outcome, after: end.after }),
    ...(end?.tally && { tally: end.tally }),
  });
}
