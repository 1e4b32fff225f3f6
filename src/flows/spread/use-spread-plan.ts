import { useState } from 'react';
import { planSpread, type SpreadPlan } from '#domain/actions/spread/spread.ts';
import { blockersOf } from '#domain/actions/maintenance/blockers.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { useLevel } from '#state/sign-in/use-level.ts';
import { describeBlocker } from '#text/blocker-text.ts';
import { useTranslation } from '#ui/translate.ts';

/** The plan stays as it is while someone reads it, unless a server comes or goes. */
export function useSpreadPlan(cluster: EvacuationCluster | null) {
  const { t } = useTranslation();
  const summary = useCluster()?.summary;
  const grant = useRow('stopGrant');
  const level = useLevel();
  const isStale = useStaleness() !== null;
  const [made, setMade] = useState<{ readonly servers: string; readonly plan: SpreadPlan } | null>(null);
  const refusal = describeRefusal();
  const servers = cluster?.servers.map(({ id, metaRole }) => `${id} ${metaRole}`).join() ?? '';
  const isLoaded = summary?.reading === null && summary.readingConsumers === null;
  if (cluster && isLoaded && refusal === null && made?.servers !== servers)
    setMade({ servers, plan: planSpread(cluster) });
  return { plan: made?.plan ?? null, refusal, planAgain: () => setMade(null) };

  function describeRefusal(): string | null {
    if (level !== 'system') return t('refusals:needsSystemUser');
    if (isStale) return t('refusals:linkNotLive');
    if (grant !== null) return describeBlocker(t, { kind: 'granted', grant });
    const blockers = cluster?.metas.flatMap(({ domain }) => blockersOf(cluster, domain, { complete: false }));
    // A stream that is not in order is only left out.
    const ofServers = blockers?.find((one) => !('streams' in one));
    return ofServers ? describeBlocker(t, ofServers) : null;
  }
}
