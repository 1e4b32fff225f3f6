import type { ServerName } from '#domain/base/ids.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useClients } from '#state/cluster/use-usage.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ClientsPanel } from '#widgets/clients/clients-panel.tsx';

/** Lists a server's clients and leaf nodes. */
export function ServerClients({ server }: { readonly server: ServerName }) {
  return (
    <ClientsPanel
      poll={useClients({ ...allOpenConnections, server })}
      href={paths.clients(useClusterKey(), { server })}
      nameOf={useAccountNames()}
      Actions={useFlows().ClientActions}
      without="server"
    />
  );
}
