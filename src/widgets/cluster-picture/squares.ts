import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';

export const squareKinds = ['leader', 'follower', 'behind', 'damaged', 'unknown'] as const;
export type SquareKind = (typeof squareKinds)[number];

/** How many replicas one square stands for, so that the fullest server needs about `room` squares at most. */
export function replicasPerSquare(servers: readonly ServerModel[], room: number): number {
  const needed = Math.max(0, ...servers.map(({ replicaCount }) => replicaCount ?? 0)) / room;
  const power = 10 ** Math.floor(Math.log10(Math.max(needed, 1)));
  return power * ([1, 2, 5].find((step) => step * power >= needed) ?? 10);
}

/** A server's stream replicas as squares. Each kind is rounded up, so that a single lagging replica always shows. */
export function squaresOf(server: ServerModel, lag: ServerLag | undefined, perSquare: number): readonly SquareKind[] {
  const counts = countsOf(server, lag);
  return squareKinds.flatMap((kind) => Array.from({ length: Math.ceil(counts[kind] / perSquare) }, () => kind));
}

function countsOf(server: ServerModel, lag: ServerLag | undefined): Readonly<Record<SquareKind, number>> {
  const held = server.replicaCount ?? 0;
  if (!isResponding(server.presence)) return { leader: 0, follower: 0, behind: 0, damaged: 0, unknown: held };
  const leader = server.leads ?? 0;
  // Until the lag has arrived, no follower is known to be in sync.
  const { behind, damaged, unknown } = lag ?? { behind: 0, damaged: 0, unknown: Math.max(0, held - leader) };
  return { leader, behind, damaged, unknown, follower: Math.max(0, held - leader - behind - damaged - unknown) };
}
