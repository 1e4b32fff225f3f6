import type { Clock } from '../../domain/base/clock';
import type { AccountId } from '../../domain/base/ids';
import { conclaveClientName, type ClientList } from '../../domain/cluster/model/client-list';
import type { AccountReachability } from '../../domain/session/access/account-route';
import type { Operation } from '../../domain/session/access/roles';
import type { OpHandlers } from '../../engine/serving/op-server';
import { SharedPolls } from '../../engine/serving/shared-polls';
import { ok, type Result } from '../../lib/result';
import { Allowance } from './allowance';
import { tenantLimits } from './limits';

type TenantOps = Pick<
  OpHandlers,
  'planCommand' | 'runCommand' | 'accountQuery' | 'clients' | 'accounts' | 'accountAccess'
>;

const lasting: readonly Operation[] = [
  'runCommand',
  'query:publish',
  'query:fetchNext',
  'query:keyWrite',
  'query:objectDelete',
  'query:startJob',
  'query:freeRestoredName',
  'query:removeOwnerless',
];

/** Keeps the tenants of one cluster apart: in what they may take of the service, and in what its polls tell them. */
export class TenantGuard {
  readonly #left = new Map<AccountId, Readonly<Record<'requests' | 'lasting', Allowance>>>();
  readonly #usage: SharedPolls<Awaited<ReturnType<TenantOps['accounts']>>>;

  constructor(private readonly clock: Pick<Clock, 'now' | 'after'>) {
    this.#usage = new SharedPolls(clock);
  }

  /** Returns whether the account's pages may make one more request now. Closing them gives nothing back. */
  take(account: AccountId, operation: Operation): boolean {
    const left = this.#left.get(account) ?? {
      requests: new Allowance(tenantLimits.requestRate, this.clock),
      lasting: new Allowance(tenantLimits.lastingRate, this.clock),
    };
    this.#left.set(account, left);
    return left.requests.take() && (!lasting.includes(operation) || left.lasting.take());
  }

  /** A tenant's part of a page's operations. One that is not named here is not available, whatever its role says. */
  opsOf(account: AccountId, all: TenantOps): TenantOps {
    const own = <Row extends { readonly id: AccountId }>(rows: readonly Row[]) =>
      rows.filter(({ id }) => id === account);
    return {
      // Their arguments name only this account, and they work on its model.
      ...{ planCommand: all.planCommand, runCommand: all.runCommand, accountQuery: all.accountQuery },
      clients: async (query, ...call) =>
        mapped(await all.clients({ ...query, account }, ...call), (poll) =>
          mapped(poll, (list) => ownClients(list, account)),
        ),
      accounts: async (_, __, sent) => {
        const send = () => all.accounts(null, new AbortController().signal, sent);
        const usage = await this.#usage.run('', tenantLimits.accountsEvery, send);
        return mapped(usage, (poll) => mapped(poll, (list) => ({ ...list, accounts: own(list.accounts) })));
      },
      accountAccess: async (...call) =>
        mapped(await all.accountAccess(...call), ({ pattern, accounts }) => ({
          pattern,
          accounts: own(accounts).map(withoutServiceUser),
        })),
    };
  }
}

function mapped<Value, Failure>(result: Result<Value, Failure>, map: (value: Value) => Value): Result<Value, Failure> {
  return result.ok ? ok(map(result.value)) : result;
}

/** A server's total of closed connections includes those of other accounts. */
function ownClients(list: ClientList, account: AccountId): ClientList {
  // By name, because `isOwn` is not known of the service's connections that have closed.
  const clients = list.clients.filter((client) => client.account === account && client.name !== conclaveClientName);
  return { ...list, clients, total: list.isCut ? null : clients.length };
}

function withoutServiceUser({ own, ...reach }: AccountReachability): AccountReachability {
  const unnamed = { user: '', anonymous: false, server: null, permissions: null };
  return { ...reach, own: own && { account: own.account, name: own.name, state: own.state, ...unnamed } };
}
