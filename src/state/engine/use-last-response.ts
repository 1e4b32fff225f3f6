import { useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { useCluster } from '#state/cluster/use-rows.ts';

/**
 * When a server last responded, which gives the minimum age of the data. The model's own time does not, because it is
 * rebuilt every second even from old data. `null`: there is no model.
 */
export function useLastResponseAt(): LocalMs | null {
  const row = useCluster();
  const [last, setLast] = useState<{ readonly cluster: string; readonly at: LocalMs } | null>(null);
  const at = row === null ? null : latestResponse(row);
  const kept = last !== null && last.cluster === row?.key ? last.at : null;
  if (row !== null && at !== null && (kept === null || at > kept)) setLast({ cluster: row.key, at });
  return at !== null && (kept === null || at > kept) ? at : (kept ?? row?.now ?? null);
}

/** The end of the latest round that got a response. */
function latestResponse({ rounds }: ClusterRow): LocalMs | null {
  return rounds.reduce<LocalMs | null>(
    (newest, { answered, endedAt }) =>
      answered.length > 0 && (newest === null || endedAt > newest) ? endedAt : newest,
    null,
  );
}
