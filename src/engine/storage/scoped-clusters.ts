import { latestCluster, type KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import type { KnownClusterStore } from './known-cluster-store.ts';

/** Who looks at a cluster. */
export interface ClusterViewer {
  /** The one account that it sees, with its domain. Omitted: it sees all. */
  readonly scope: string | undefined;
  /** Its user, if that sees the whole cluster. */
  readonly systemUser: string | undefined;
  /** For the service: with more access, it carries on with what it stored of one account. */
  readonly mayAdopt: boolean;
}

/**
 * The known clusters of one viewer. What is stored of a whole cluster is kept from the user of one account, who would
 * take the other accounts' streams for lost.
 */
export class ScopedClusters implements KnownClusterStore {
  /** The user who last saw the whole of the settled cluster. */
  systemUser: string | undefined;

  constructor(
    private readonly all: KnownClusterStore,
    private readonly viewer: ClusterViewer,
  ) {}

  settle(choose: (known: readonly KnownCluster[]) => KnownCluster | null): Promise<KnownCluster | null> {
    const { scope, systemUser, mayAdopt } = this.viewer;
    return this.all.settle((known) => {
      const own = known.filter((one) => one.scope === scope);
      const offered = own.length === 0 && scope === undefined && mayAdopt ? known : own;
      const chosen = choose(offered);
      if (chosen === null) return null;
      const isSame = ({ runs }: KnownCluster) => mayAdopt || runs.some((id) => chosen.runs.includes(id));
      this.systemUser = latestCluster(known.filter((one) => one.scope === undefined && isSame(one)))?.systemUser;
      const isNew = !offered.some(({ store }) => store === chosen.store);
      const store = isNew && scope !== undefined ? `${chosen.store}~${chosen.seenAt}` : chosen.store;
      return {
        ...chosen,
        store,
        scope,
        systemUser: systemUser ?? chosen.systemUser,
        inherited: chosen.inherited || scope !== undefined,
      };
    });
  }
}
