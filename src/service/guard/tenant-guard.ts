import { askedIn, ruleOf, type Operation } from '#contract/contract.ts';
import { tenantLimits } from '#contract/limits.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { notAvailable, type Dispatch } from '#engine/serving/op-server.ts';
import { SharedPolls } from '#engine/serving/shared-polls.ts';
import { plainJson } from '#lib/plain-json.ts';
import { mapValue, type Result } from '#lib/result.ts';
import { Allowance } from './allowance.ts';

/** Keeps the tenants of one cluster apart: in what they may take of the service, and in what its polls tell them. */
export class TenantGuard {
  readonly #left = new Map<AccountId, Readonly<Record<'requests' | 'changes' | 'runs', Allowance>>>();
  readonly #polls: SharedPolls<Result<unknown, OpError>>;

  constructor(private readonly clock: Pick<Clock, 'now' | 'after'>) {
    this.#polls = new SharedPolls(clock);
  }

  /** Returns whether the account's pages may make one more request now. Closing them gives nothing back. */
  take(account: AccountId, operation: Operation): boolean {
    const left = this.#left.get(account) ?? {
      requests: new Allowance(tenantLimits.requestRate, this.clock),
      runs: new Allowance(tenantLimits.lastingRate, this.clock),
      changes: new Allowance(tenantLimits.lastingRate, this.clock),
    };
    this.#left.set(account, left);
    const rate = ruleOf(operation).tenant?.rate;
    return left.requests.take() && (rate === undefined || left[rate].take());
  }

  /** Applies each operation's tenant rule. */
  narrow(account: AccountId, dispatch: Dispatch): Dispatch {
    return async (op, asked, call) => {
      const name = askedIn(op, asked);
      if (name === null || !ruleOf(name).access.byTenant) return notAvailable;
      const { args: ownArgs, value: ownValue, every } = ruleOf(name).tenant ?? {};
      const args = ownArgs ? ownArgs(asked, account) : asked;
      const sendForAll = () => dispatch(op, args, { ...call, signal: new AbortController().signal });
      const response = await (every === undefined
        ? dispatch(op, args, call)
        : this.#polls.run(plainJson([op, args]), every, sendForAll));
      return ownValue ? mapValue(response, (value) => ownValue(value, account)) : response;
    };
  }
}
