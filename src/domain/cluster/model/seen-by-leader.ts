import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ContactStatus } from '#domain/cluster/raft/replica-status.ts';
import type { Presence } from './cluster-model.ts';

/**
 * Two liveness polls (ms): the leader sees a server until it dies, while Conclave last saw it up to one poll earlier.
 */
const margin: DurationMs = 4000;

/**
 * Whether a leader sees a server that does not respond to Conclave. If so, the server is running and the fault lies
 * between it and the server that Conclave is connected to: routes do not forward to other routes (2.10, 2.15). `asOf`:
 * the time of the leader's report.
 */
export function isSeenByLeader(
  { presence, contact }: { readonly presence: Presence; readonly contact: ContactStatus },
  asOf: LocalMs | null,
): boolean {
  // A server that died before Conclave connected still counts as recently seen by its leader for 2.5 s.
  if (presence.kind === 'neverHeard') return contact.kind === 'fresh';
  if (presence.kind !== 'silent' || presence.announced !== null || contact.kind !== 'fresh' || asOf === null)
    return false;
  return asOf - contact.age > presence.since + margin;
}
