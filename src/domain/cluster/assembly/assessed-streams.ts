import { keepIdentity } from '#domain/base/equality.ts';
import type { Assessment } from '#domain/cluster/model/assessment.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { withFlawsCounted } from './damaged-replicas.ts';

/** The last result for each row, so that an assessed row keeps its identity for as long as the plain one does. */
const assessed = new WeakMap<StreamModel, StreamModel>();

/** Marks the replicas that are damaged or cut off, and the streams that are stalled. Returns the same map if there are none. */
export function assessStreams<Key>(
  rows: ReadonlyMap<Key, StreamModel>,
  assessment: Assessment,
): ReadonlyMap<Key, StreamModel> {
  const hasCuts = [...assessment.servers.values()].some(({ cutOffFrom }) => cutOffFrom !== undefined);
  if (!hasCuts && assessment.damage.size === 0 && !assessment.stalled?.size && !assessment.verifying?.size) return rows;
  let copy: Map<Key, StreamModel> | null = null;
  for (const [key, stream] of rows) {
    const isAssessed =
      hasCuts || [assessment.damage, assessment.stalled, assessment.verifying].some((keys) => keys?.has(stream.key));
    const row = isAssessed ? assessStream(stream, assessment) : stream;
    if (row !== stream) (copy ??= new Map(rows)).set(key, row);
  }
  return copy ?? rows;
}

function assessStream(stream: StreamModel, assessment: Assessment): StreamModel {
  const replicas = stream.replicas.map((replica) => assessReplica(replica, stream, assessment));
  const intake = stream.intake === 'open' && assessment.stalled?.has(stream.key) ? 'stalled' : stream.intake;
  if (intake === stream.intake && replicas.every((replica, at) => replica === stream.replicas[at])) return stream;
  const row = keepIdentity(assessed.get(stream), withFlawsCounted({ ...stream, replicas, intake }));
  assessed.set(stream, row);
  return row;
}

function assessReplica(
  replica: ReplicaModel,
  stream: StreamModel,
  { servers, damage, verifying }: Assessment,
): ReplicaModel {
  if (replica.server === null) return replica;
  const unreached = servers.get(replica.server)?.cutOffFrom ?? [];
  const cutOffFrom = unreached.filter((name) => stream.replicas.some(({ server }) => server === name));
  const found = damage.get(stream.key) ?? [];
  // The counts are newer than a verification, and so win if the two together would leave no replica intact.
  const isDamaged =
    found.includes(replica.server) &&
    stream.replicas.some((one) => one.server !== null && !one.isDamaged && !found.includes(one.server));
  const isBeingVerified = verifying?.has(stream.key) === true;
  if (!isDamaged && !isBeingVerified && cutOffFrom.length === 0) return replica;
  return {
    ...replica,
    ...(isDamaged && { isDamaged }),
    ...(isBeingVerified && { isBeingVerified }),
    ...(cutOffFrom.length > 0 && { cutOffFrom }),
  };
}
