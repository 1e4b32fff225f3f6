import type { ConnectionFacts } from '../../replies/servers';

/** One server's clients and leaf node connections. */
export interface ClientList {
  /** The server's total, even if fewer are listed. */
  readonly total: number;
  readonly clients: readonly ConnectionFacts[];
  /** The `cid`s of Conclave's own connections. */
  readonly own: readonly number[];
}

/** A leaf node binds an account here and has its own clients. It cannot be asked to reconnect elsewhere (`LDM`). */
export function isLeafNode({ kind }: ConnectionFacts): boolean {
  return kind === 'Leafnode';
}
