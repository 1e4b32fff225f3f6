import type { ServerName } from '../../domain/base/ids';
import { allOpenConnections } from '../../domain/cluster/model/client-list';
import { useAccountNames } from '../../state/account/use-account-names';
import { useClients } from '../../state/cluster/use-usage';
import { useFlows } from '../../state/flows';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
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
