/** Responding peers (`have`), the quorum (`need`) and the group size (`of`). */
export interface Quorum {
  /** Peers that respond and are not in lame duck mode; `null` if unknown. */
  readonly have: number | null;
  readonly need: number;
  readonly of: number;
}
/**
 * Votes needed to elect a leader and to accept a write: `floor(n/2)+1`, in every server version.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L1100
 */
export function quorumOf(peers: number): number {
  return Math.floor(peers / 2) + 1;
}

/**
 * The largest Raft group of a stream. Servers reject more replicas (error 10052).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L711
 */
export const maxStreamReplicas = 5;
