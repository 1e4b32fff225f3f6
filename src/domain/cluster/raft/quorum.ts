/** Quorum, always as have / need / of. */
export interface Quorum {
  /** Members that answer, and do not leave. `null`: not known. */
  readonly have: number | null;
  readonly need: number;
  readonly of: number;
}
/** Votes needed to elect a leader and to accept a write: `floor(n/2)+1`, in every server version. */
export function quorumOf(peers: number): number {
  return Math.floor(peers / 2) + 1;
}
