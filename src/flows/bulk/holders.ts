import type { ServerName } from '#domain/base/ids.ts';
import type { Presence, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { compareNames } from '#lib/compare-names.ts';

/** The servers in this state that have a replica of any of the streams. */
export function holdersOf(
  streams: readonly StreamModel[],
  isIn: (presence: Presence) => boolean,
): readonly ServerName[] {
  const replicas = streams.flatMap((stream) => stream.replicas);
  return [...new Set(replicas.flatMap(({ server, presence }) => (isIn(presence) ? (server ?? []) : [])))].sort(
    compareNames,
  );
}
