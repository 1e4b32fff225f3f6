import { useMemo } from 'react';
import { labelledName } from '../../domain/session/installation/served-clusters';
import { useServedCluster } from '../../state/service/served-cluster';
import { useClusterList } from '../../state/service/use-cluster-list';
import { literal } from '../../text/literal';
import { joinFacts } from '../../text/locale';
import { useTranslation } from '../../ui/translate';
import type { PaletteEntry } from '../shell/palette-entries';
import { useRouteInfo } from '../shell/route-info';
import { stateWord } from './cluster-state';
import { switchTarget } from './switch-target';

/** The service's other clusters, for the palette. */
export function useClusterEntries(): readonly PaletteEntry[] {
  const { t } = useTranslation();
  const own = useServedCluster();
  const { clusters, isStale } = useClusterList(own !== null && own.label !== null);
  const { screen, part } = useRouteInfo();
  return useMemo(
    () =>
      clusters
        .filter(({ id }) => id !== own?.id)
        .map((cluster) => ({
          id: `cluster ${cluster.id}`,
          text: literal(labelledName(cluster.label, cluster.name) ?? ''),
          href: switchTarget(cluster, { screen, part }),
          detail: joinFacts([t('clusters:inPalette'), stateWord(t, cluster, isStale)]),
          leaves: true,
        })),
    [clusters, isStale, own, screen, part, t],
  );
}
