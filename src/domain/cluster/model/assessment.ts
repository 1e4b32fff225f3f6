import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';

/**
 * What Conclave knows beyond the servers' reports on their Raft groups. It becomes part of the model's rows, so that every
 * count of a quorum and every choice of a leader takes it into account.
 */
export interface Assessment {
  readonly servers: ReadonlyMap<ServerName, ServerAssessment>;
  /** For each stream, the servers whose replica a verification has found damaged. */
  readonly damage: ReadonlyMap<StreamKey, readonly ServerName[]>;
  /** The streams whose verification makes each replica the leader in turn. */
  readonly verifying?: ReadonlySet<StreamKey>;
  /** The streams with an upstream whose messages do not arrive, although the link is in contact. */
  readonly stalled?: ReadonlySet<StreamKey>;
}

export interface ServerAssessment {
  /** The running servers to which it has no working route. */
  readonly cutOffFrom?: readonly ServerName[];
  /** Conclave's connection leads to it. */
  readonly isConnected?: true;
  /** An open finding makes it the last choice for a leader. */
  readonly isPoorLeader?: true;
  /** Set while it holds the grant to stop, and so may stop at any moment. */
  readonly granted?: { readonly to: 'page' | 'script'; readonly since: LocalMs };
}

export interface ReplicaAssessment {
  /** The stream's other peers to which its server has no working route. */
  readonly cutOffFrom?: readonly ServerName[];
  /** It lacks messages that another replica has, and will not fetch them: by the servers' counts, or by a verification. */
  readonly isDamaged?: true;
  /** A verification must make it the leader, to find out whether it is still damaged. */
  readonly isBeingVerified?: true;
}

export const noAssessment: Assessment = { servers: new Map(), damage: new Map() };

/** Tenants do not see the findings of servers, which may come from their neighbours' load, or where Conclave is connected. */
export function assessmentForTenants({ servers, ...ofStreams }: Assessment): Assessment {
  const shown = [...servers].map(([name, { isPoorLeader: _, isConnected: __, ...rest }]) => [name, rest] as const);
  return { servers: new Map(shown), ...ofStreams };
}
