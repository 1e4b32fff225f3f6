import { AccountsPoll, type AccountsPollDeps } from '../../../collect/polls/accounts-poll';
import { pollClients, type ClientsPollDeps } from '../../../collect/polls/clients-poll';
import { StreamingFinder } from '../../../collect/streaming/finder';

/** Who uses the cluster: its clients and accounts. Shared by the pages and the rules. */
export function createUsageView(deps: ClientsPollDeps & AccountsPollDeps) {
  const accounts = new AccountsPoll(deps);
  const finder = new StreamingFinder((query) => pollClients(deps, query));
  return {
    clients: finder.clients,
    findStreaming: () => finder.find(),
    accounts: () => accounts.poll(),
    surveyAccounts: () => accounts.survey(),
  };
}

export type UsageView = ReturnType<typeof createUsageView>;
