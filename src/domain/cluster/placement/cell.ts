import type { ServerName } from '#domain/base/ids.ts';
import type { ConsumerModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isUnreported } from '#domain/cluster/model/replica-size.ts';

/** Replica states in ascending order of importance. If several share a pixel, the last is drawn. */
export const cellStates = [
  'follower',
  'leader',
  'catchingUp',
  'pending',
  'leaderless',
  'behind',
  'unheard',
  'unknown',
  'missing',
  'silent',
] as const;
/**
 * `catchingUp`: its store lacks messages and is growing. `behind`: it lags and is not seen catching up. `leaderless`:
 * it exists, but the group has no leader. `unheard`: its server responds, but its leader has not seen it for 10 s.
 * `pending`: assigned, but not a peer yet. `missing`: its server responds without reporting it. `silent`: its server is
 * not responding. `unknown`: no data.
 */
export type CellState = (typeof cellStates)[number];

/** One replica in the matrix. */
export interface PlacementCell {
  readonly server: ServerName;
  readonly state: CellState;
  /** `null`: only the running reconfiguration names this server (2.15). */
  readonly replica: ReplicaModel | null;
  /** The running reconfiguration will remove this replica (2.15). */
  readonly leaving: boolean;
  /** The stream or consumer has no other replica. */
  readonly only: boolean;
}

/** Responding servers whose stream report has not been read yet, so their contents are unknown. */
export type UnreadServers = ReadonlySet<ServerName>;

/** A stream's replicas, plus those that a running reconfiguration will add. Omits unnamed peers. */
export function streamCells(
  { replicas, group }: StreamModel,
  unread: UnreadServers,
  nameOf: NameOf = asIs,
): readonly PlacementCell[] {
  return cellsOf(replicas, group.desired?.replicas ?? null, (replica) => streamReplicaState(replica, unread), nameOf);
}

/** Interns names: comparing identical string instances is what makes 30,000 lookups fast. */
export type NameOf = (name: ServerName) => ServerName;
const asIs: NameOf = (name) => name;

/** A consumer's replicas. A consumer has positions, but no store of its own. */
export function consumerCells({ replicas, group }: ConsumerModel): readonly PlacementCell[] {
  return cellsOf(replicas, group.desired?.replicas ?? null, groupState, asIs);
}

function cellsOf(
  replicas: readonly ReplicaModel[],
  desired: readonly ServerName[] | null,
  stateOf: (replica: ReplicaModel) => CellState,
  nameOf: NameOf,
): readonly PlacementCell[] {
  const cells: PlacementCell[] = [];
  for (const replica of replicas) {
    if (replica.server === null) continue;
    const leaving = desired !== null && desired.length > 0 && !desired.includes(replica.server);
    cells.push({
      server: nameOf(replica.server),
      state: stateOf(replica),
      replica,
      leaving,
      only: replicas.length === 1,
    });
  }
  for (const server of desired ?? [])
    if (!cells.some((cell) => cell.server === server))
      cells.push({ server: nameOf(server), state: 'pending', replica: null, leaving: false, only: false });
  return cells;
}

function streamReplicaState(replica: ReplicaModel, unread: UnreadServers): CellState {
  const state = groupState(replica);
  if (!isUnreported(replica) || state === 'pending') return state;
  return replica.server !== null && unread.has(replica.server) ? 'unknown' : 'missing';
}

function groupState({ presence, role, contact, mark, store }: ReplicaModel): CellState {
  if (isNotResponding(presence)) return 'silent';
  if (presence.kind !== 'answering') return 'unknown';
  if (role === 'pending') return 'pending';
  if (contact.kind === 'self') return 'leader';
  if (role === 'unknown' || role === 'single') return 'leaderless';
  if (contact.kind === 'lost') return 'unheard';
  if (mark === 'unknown') return 'unknown';
  if (mark === 'ok') return 'follower';
  return store.kind === 'behind' && store.catchUp !== null ? 'catchingUp' : 'behind';
}
