import { useLocation } from '@tanstack/react-router';
import { useMemo } from 'react';
import { labelledName } from '#domain/session/installation/served-clusters.ts';
import { useServedCluster } from '#state/service/served-cluster.ts';
import { useClusterList } from '#state/service/use-cluster-list.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import type { PaletteEntry } from '#app/shell/palette-entries.ts';
import { parseRoute } from '#app/shell/route-info.ts';
import { stateWord } from './cluster-state.ts';
import { switchTarget } from './switch-target.ts';

/** The service's other clusters, for the palette. */
export function useClusterEntries(): readonly PaletteEntry[] {
  const { t } = useTranslation();
  const own = useServedCluster();
  const { clusters, isStale } = useClusterList(own !== null && own.label !== null);
  const path = useLocation({ select: ({ pathname }) => pathname });
  return useMemo(
    () =>
      clusters
        .filter(({ id }) => id !== own?.id)
        .map((cluster) => ({
          id: `cluster ${cluster.id}`,
          text: literal(labelledName(cluster.label, cluster.name) ?? ''),
          href: switchTarget(cluster, parseRoute(path)),
          detail: joinFacts([t('clusters:inPalette'), stateWord(t, cluster, isStale)]),
          leaves: true,
        })),
    [clusters, isStale, own, path, t],
  );
}
