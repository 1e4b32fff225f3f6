import type { AuditTarget } from '#domain/session/installation/audit-target.ts';
import type { Actor, AuditEntry } from './entry.ts';

/** The dependencies for recording actions. */
export interface AuditLog {
  /** `null`: record in the browser or the service only. */
  readonly target: AuditTarget | null;
  /** The cluster's name. */
  readonly cluster: () => string;
  readonly actor: () => Actor;
  /** The actor has confirmed going on even if a required audit stream does not store the entry. */
  readonly isEmergency?: true;
  /** Including those of earlier sessions. None while it is uncertain which cluster is connected. */
  readonly entries: () => readonly AuditEntry[];
  /**
   * Saves the entry, and resolves when its action may be sent. In a browser that is on success, failure or timeout. In
   * the service it is only once the entry is on disk: otherwise this rejects or stays pending. The entry of a run's step is
   * shown with the next model, and any other at once.
   */
  readonly keep: (entry: AuditEntry, isOfStep?: boolean) => Promise<void>;
}
