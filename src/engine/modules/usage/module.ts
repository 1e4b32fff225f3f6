import { AccountsPoll, type AccountsPollDeps } from '../../../collect/polls/accounts-poll';
import { pollClients, type ClientsPollDeps } from '../../../collect/polls/clients-poll';
import { chargedTo } from '../../../collect/rounds/budget';
import { StreamingFinder } from '../../../collect/streaming/finder';
import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import type { EngineModule, ModuleContext } from '../../session/module';

/** Who uses the cluster: its clients and accounts. Shared by the pages and the rules. */
export class UsageModule implements EngineModule {
  /** For requests beyond the model's. */
  readonly polls: ClientsPollDeps & AccountsPollDeps;
  readonly accounts: AccountsPoll;
  readonly finder = new StreamingFinder((query) => pollClients(this.polls, query));

  constructor({ transport, clock, model, identity, tenancy, collector }: ModuleContext) {
    this.polls = {
      transport: chargedTo(collector.budget, transport),
      clock,
      model,
      rights: identity,
      tenant: tenancy?.account.id,
      api: tenancy?.api,
      apiRoute: (account, domain) => collector.apiRoute(account, domain),
      // A connection without a known `cid` matches any client of its server.
      isAccountConnection: (id, cid) =>
        [...collector.ownConnections.values()].some(
          ({ server }) => server?.id === id && (server.clientId ?? cid) === cid,
        ),
    };
    this.accounts = new AccountsPoll(this.polls);
  }

  readonly operations: Partial<OpHandlers> = {
    clients: async (query) => ok(await this.finder.clients(query)),
    accounts: async () => ok(await this.accounts.poll()),
  };
}
