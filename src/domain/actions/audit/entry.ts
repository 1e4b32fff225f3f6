import { plainJson, printable } from '#lib/plain-json.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Command, Outcome, Plan, PlanBasis } from '#domain/actions/commands/command.ts';
import type { AuditedOperation, OperationTally } from './operation.ts';

/** One requested action or other operation. Recorded before it is sent, and again when its outcome is known. */
export interface AuditEntry {
  /** Unique across tabs; sorts chronologically. */
  readonly id: string;
  readonly at: LocalMs;
  readonly actor: Actor;
  readonly command: Command | AuditedOperation;
  /** The request to be sent, with subject tokens joined; `null` if it could not be built, and for an operation. */
  readonly request: { readonly subject: string; readonly body: string; readonly over?: AccountId } | null;
  /** Of a kick: the client's name, user and address, as far as it had them. Its id means nothing once it is gone. */
  readonly client?: readonly string[];
  readonly before: PlanBasis;
  /** `null`: the outcome is unknown. The action is still running, or the page was closed or the engine lost first. */
  readonly end: AuditEnd | null;
  /** How much of the entry the audit stream has stored; omitted if none is configured. */
  readonly published?: 'failed' | 'intent' | 'whole';
  /** A required audit stream did not store the intent, and an administrator had confirmed going on without it. */
  readonly emergency?: true;
  /** Recorded before clusters with the same name were distinguished, so it may belong to another one. */
  readonly clusterUncertain?: true;
}

export interface Actor {
  /** Who asked the service for it. Missing without a service, and in entries from before it knew people. */
  readonly person?: string;
  /** Set if that person is a tenant: of this account. */
  readonly tenant?: AccountId;
  /** The NATS user that sent it. */
  readonly user: string | null;
  /** In operator mode, if the servers report it. */
  readonly userName?: string;
  readonly account: string | null;
}

export interface AuditEnd {
  readonly at: LocalMs;
  readonly outcome: Outcome;
  readonly after: PlanBasis;
  readonly tally?: OperationTally;
}

/** Why a change is not sent: its entry is not on the service's disk, or not in a required audit stream. */
export type AuditRefusal = 'auditNotSaved' | 'auditNotTaken';

export function auditEntry(
  id: string,
  at: LocalMs,
  actor: Actor,
  { command, request, basis, effect }: Plan,
): AuditEntry {
  const sent = request && { ...request, subject: request.subject.join('.') };
  const kicked = effect.kind === 'clientGoes' ? effect.client : null;
  const client = kicked && { client: [kicked.name, kicked.user, kicked.ip].flatMap((part) => part ?? []) };
  return { id, at, actor, command, request: sent, ...client, before: withoutFingerprint(basis), end: null };
}

function withoutFingerprint({ atRisk: _atRisk, ...readable }: PlanBasis): PlanBasis {
  return readable;
}

/** Per cluster. */
export const maxAuditEntries = 1000;

/** The ids of all but the newest {@link maxAuditEntries} entries. */
export function auditIdsToEvict(ids: readonly string[]): readonly string[] {
  return [...ids].sort().slice(0, Math.max(0, ids.length - maxAuditEntries));
}

/** The time from which these entries are all that there were. `null`: there are too few for any to have been left out. */
export function auditCutAt(entries: Iterable<AuditEntry>): LocalMs | null {
  const newestFirst = [...entries].sort((a, b) => (a.id < b.id ? 1 : -1));
  return newestFirst[maxAuditEntries - 1]?.at ?? null;
}

/** One JSON line per entry, oldest first. Times are RFC 3339 in UTC. */
export function auditLines(entries: readonly AuditEntry[], cluster: string): string {
  return [...entries]
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map(({ at, end, ...rest }) => {
      const ended = end && { ...end, at: new Date(end.at).toISOString() };
      return `${printable(plainJson({ at: new Date(at).toISOString(), cluster, ...rest, end: ended }))}\n`;
    })
    .join('');
}
