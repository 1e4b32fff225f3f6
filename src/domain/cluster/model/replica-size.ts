import type { Count } from '#domain/base/count.ts';
import type { ReplicaModel } from './cluster-model.ts';

/** The bytes that a replica takes, or last took. `null`: unknown. */
export function replicaBytes({ state }: ReplicaModel): Count | null {
  return state?.bytes ?? null;
}

/** Its server responds, was asked, and does not report it. */
export function isUnreported({ presence, state, byLeader }: ReplicaModel): boolean {
  return presence.kind === 'answering' && state === null && byLeader === undefined;
}
