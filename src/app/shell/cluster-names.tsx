import type { ReactNode } from 'react';
import type { AccountModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useColouredLabel } from '#state/coloured-label.ts';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';
import { ClusterLabelContext } from '#widgets/cluster-label.tsx';
import { OneAccountContext } from '#widgets/one-account.ts';

const serverNames: NameReaders<ServerModel> = {
  server: ({ name }) => name,
  cluster: ({ cluster }) => cluster,
  zone: ({ tags }) => tags,
};
const accountNames: NameReaders<AccountModel> = { account: ({ name }) => name };

/** Gives the names of servers, clusters, zones and accounts the same siblings on every screen, and the cluster its label. */
export function ClusterNames({ children }: { readonly children: ReactNode }) {
  const { accounts = [], tenant } = useCluster() ?? {};
  const label = useColouredLabel();
  return (
    <NameScope rows={useServers().rows} names={serverNames}>
      <NameScope rows={accounts} names={accountNames}>
        <OneAccountContext value={tenant !== undefined || accounts.length === 1}>
          <ClusterLabelContext value={label}>{children}</ClusterLabelContext>
        </OneAccountContext>
      </NameScope>
    </NameScope>
  );
}
