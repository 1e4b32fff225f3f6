import { plainJson, printable } from '../../../lib/plain-json';
import type { AccountId } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { Command, Outcome, Plan, PlanBasis } from '../commands/command';

/** One change that was asked for: written down before it is sent, and again when it is known what came of it. */
export interface AuditEntry {
  /** Unique among all pages; sorts by time. */
  readonly id: string;
  readonly at: LocalMs;
  readonly actor: Actor;
  readonly command: Command;
  /** As it was to be sent, tokens joined; `null` where it could not be built. */
  readonly request: { readonly subject: string; readonly body: string; readonly over?: AccountId } | null;
  readonly before: PlanBasis;
  /** `null`: nobody knows what came of it. It runs, or the page was closed or its engine lost before that was seen. */
  readonly end: AuditEnd | null;
  /** What the audit stream of the installation has of it; left out where none is asked. */
  readonly published?: 'failed' | 'intent' | 'whole';
  /** Recorded before clusters of the same name were told apart: it may be of another one. */
  readonly clusterUncertain?: true;
}

export interface Actor {
  readonly user: string | null;
  /** In operator mode, where the servers tell it. */
  readonly userName?: string;
  readonly account: string | null;
}

export interface AuditEnd {
  readonly at: LocalMs;
  readonly outcome: Outcome;
  readonly after: PlanBasis;
}

export function auditEntry(id: string, at: LocalMs, actor: Actor, { command, request, basis }: Plan): AuditEntry {
  const sent = request && { ...request, subject: request.subject.join('.') };
  return { id, at, actor, command, request: sent, before: basis, end: null };
}

/** Entries kept of one cluster. */
export const maxAuditEntries = 1000;

/** The ids of entries beyond the newest that are kept. */
export function auditIdsToEvict(ids: readonly string[]): readonly string[] {
  return [...ids].sort().slice(0, Math.max(0, ids.length - maxAuditEntries));
}

/** One line of JSON for each entry, the oldest first. Times as RFC 3339 in UTC. */
export function auditLines(entries: readonly AuditEntry[], cluster: string): string {
  return [...entries]
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map(({ at, end, ...rest }) => {
      const ended = end && { ...end, at: new Date(end.at).toISOString() };
      return `${printable(plainJson({ at: new Date(at).toISOString(), cluster, ...rest, end: ended }))}\n`;
    })
    .join('');
}
