import type { AuditTarget } from '../../session/installation/audit-target';
import type { Actor, AuditEntry } from './entry';

/** What is needed to write changes down. */
export interface AuditLog {
  /** `null`: in this browser only. */
  readonly target: AuditTarget | null;
  /** Name of the cluster. */
  readonly cluster: () => string;
  readonly actor: () => Actor;
  /** In this browser; resolves when it is written, could not be, or takes too long to wait for. */
  readonly keep: (entry: AuditEntry) => Promise<void>;
}
