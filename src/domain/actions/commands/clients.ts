import type { ConnectionFacts } from '../../replies/servers';

/** Clients of one server, and the leaf nodes that are connected with it. */
export interface ClientList {
  /** Of the server, also where fewer are listed. */
  readonly total: number;
  readonly clients: readonly ConnectionFacts[];
  /** `cid` of those that are this console's own. */
  readonly own: readonly number[];
}

/** A server that binds an account here, with clients of its own. It cannot be asked to leave (`LDM`). */
export function isLeafNode({ kind }: ConnectionFacts): boolean {
  return kind === 'Leafnode';
}
