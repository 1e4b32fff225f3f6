import type { AuditTarget } from '../../session/installation/audit-target';
import type { Actor, AuditEntry } from './entry';

/** The dependencies for recording actions. */
export interface AuditLog {
  /** `null`: record in this browser only. */
  readonly target: AuditTarget | null;
  /** The cluster's name. */
  readonly cluster: () => string;
  readonly actor: () => Actor;
  /** Saves the entry in this browser. Resolves on success, failure or timeout. */
  readonly keep: (entry: AuditEntry) => Promise<void>;
}
