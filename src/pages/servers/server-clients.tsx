import type { ServerName } from '../../domain/base/ids';
import { allOpenConnections } from '../../domain/cluster/model/client-list';
import { useFlows } from '../../state/flows';
import { paths } from '../../state/paths';
import { useAccountNames } from '../../state/use-account-names';
import { useClusterKey } from '../../state/use-page-search';
import { useClients } from '../../state/use-usage';
import { ClientsPanel } from '../../widgets/clients/clients-panel';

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
