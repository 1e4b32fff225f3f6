import type { ListedCluster } from '../../domain/session/installation/served-clusters';
import type { Translate } from '../../ui/translator';

/** A cluster's state in a word. */
export function stateWord(t: Translate, { isConnected, mark }: ListedCluster, isStale: boolean): string {
  return isConnected || isStale ? t(`clusters:state.${mark}`) : t('clusters:notConnected');
}

/** Those that somebody should look at, the worst first. */
export function inTrouble(clusters: readonly ListedCluster[]): readonly ListedCluster[] {
  return [
    ...clusters.filter(({ mark }) => mark === 'crit'),
    ...clusters.filter(({ mark }) => mark === 'warn'),
    ...clusters.filter(({ isConnected }) => !isConnected),
  ];
}
