import { AccountsPoll, type AccountsPollDeps } from '#collect/polls/accounts-poll.ts';
import { pollClients, type ClientsPollDeps } from '#collect/polls/clients-poll.ts';
import { pollMappings } from '#collect/polls/mappings-poll.ts';
import { askServer } from '#collect/polls/screen-poll.ts';
import { PollMeter } from '#collect/rounds/poll-meter.ts';
import { StreamingFinder } from '#collect/streaming/finder.ts';
import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import { ok } from '#lib/result.ts';
import { rawReply } from '#wire/raw-reply.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';

/** Who uses the cluster: its clients and accounts. Shared by the pages and the rules. */
export class UsageModule implements EngineModule {
  /** For requests beyond the model's. */
  readonly polls: ClientsPollDeps & AccountsPollDeps;
  readonly finder: StreamingFinder;
  readonly #accounts: AccountsPoll;
  readonly #accountsMeter: PollMeter;

  constructor({ transport, clock, model, identity, tenancy, collector }: ModuleContext) {
    this.polls = {
      transport: new PollMeter(collector.budget, transport),
      clock,
      model,
      rights: identity,
      tenant: tenancy?.account.id,
      api: tenancy?.api,
      echo: collector.echo,
      apiRoute: (account, domain) => collector.apiRoute(account, domain),
      // A connection without a known `cid` matches any client of its server.
      isAccountConnection: (id, cid) =>
        [...collector.ownConnections.values()].some(
          ({ server }) => server?.id === id && (server.clientId ?? cid) === cid,
        ),
    };
    this.finder = new StreamingFinder((query) => {
      const meter = new PollMeter(collector.budget, transport);
      return meter.pace(() => pollClients({ ...this.polls, transport: meter }, query));
    });
    this.#accountsMeter = new PollMeter(collector.budget, transport);
    this.#accounts = new AccountsPoll({ ...this.polls, transport: this.#accountsMeter });
  }

  /** As last read, for a page or for the rules. */
  get accounts(): AccountList | null {
    return this.#accounts.latest;
  }

  /** For the rules. `null`: it failed. */
  async surveyAccounts(): Promise<AccountList | null> {
    const list = await this.#accountsMeter.pace(() => this.#accounts.survey());
    return list.ok ? list.value : null;
  }

  readonly operations: Partial<OpHandlers> = {
    clients: async (query) => ok(await this.finder.clients(query)),
    rawReply: async ({ server, request }) => ok(await askServer(this.polls, server, rawReply(request), '')),
    mappings: async ({ account }) => ok(await pollMappings(this.polls, account)),
    accounts: async () => ok(await this.#accountsMeter.pace(() => this.#accounts.poll())),
  };
}
