import { AccountsPoll, type AccountsPollDeps } from '../collect/accounts-poll';
import { pollClients, type ClientsPollDeps } from '../collect/clients-poll';
import type { ClientQuery } from '../domain/cluster/model/client-list';

/** Who uses the cluster: its clients and accounts. Shared by the pages and the rules. */
export function createUsageView(deps: ClientsPollDeps & AccountsPollDeps) {
  const accounts = new AccountsPoll(deps);
  return {
    clients: (query: ClientQuery) => pollClients(deps, query),
    accounts: () => accounts.poll(),
    surveyAccounts: () => accounts.survey(),
  };
}

export type UsageView = ReturnType<typeof createUsageView>;
