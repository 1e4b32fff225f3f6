import * as v from 'valibot';
import { isOwnStream } from '#contract/arguments/fields.ts';
import { readAs } from '#contract/arguments/reading.ts';
import { askedIn, may, roleNeededFor, ruleOf, type Operation } from '#contract/contract.ts';
import { limitsOf, repeatEvery, type PageLimits } from '#contract/limits.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { FromEngine, RequestMessage, ToEngine, TopicFilter } from '#engine/protocol.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { Allowance } from './allowance.ts';
import type { PageMessage } from './page-message.ts';
import type { TenantGuard } from './tenant-guard.ts';

type Asking = Exclude<PageMessage, { readonly type: 'unreadable' }>;

export type GuardDecision =
  | { readonly kind: 'pass'; readonly message: ToEngine }
  | { readonly kind: 'refuse'; readonly response: FromEngine }
  /** No page of this build behaves like this. */
  | { readonly kind: 'close'; readonly reason: string };

/** Stands between one page's socket and the engine, which trusts whatever it receives. */
export class PageGuard {
  readonly #limits: PageLimits;
  readonly #requestRate: Allowance;
  readonly #watchRate: Allowance;
  readonly #running = new Set<number>();
  readonly #watches = new Set<number>();

  constructor(
    private readonly person: Person,
    clock: Pick<Clock, 'now'>,
    private readonly tenants: Pick<TenantGuard, 'take'>,
  ) {
    this.#limits = limitsOf(person);
    this.#requestRate = new Allowance(this.#limits.requestRate, clock);
    this.#watchRate = new Allowance(this.#limits.watchRate, clock);
  }

  check(message: Asking): GuardDecision {
    if (message.type === 'abort' || message.type === 'credit') return { kind: 'pass', message };
    if (message.type === 'req') return this.#request(message);
    if (!this.#watchRate.take()) return { kind: 'close', reason: 'too many messages' };
    if (message.type === 'unwatch') this.#watches.delete(message.id);
    if (message.type !== 'watch') return { kind: 'pass', message };
    const error = this.#refusalOf(`watch:${message.topic}`) ?? this.#filterRefusal(message.filter);
    if (error !== null) return { kind: 'refuse', response: { type: 'unwatched', watch: message.id, error } };
    if (this.#watches.add(message.id).size > this.#limits.watches) return { kind: 'close', reason: 'too many watches' };
    return { kind: 'pass', message };
  }

  /** Call when a request that has passed gets its response. */
  answered(id: number): void {
    this.#running.delete(id);
  }

  #request(request: Extract<Asking, { readonly type: 'req' }>): GuardDecision {
    const { id } = request;
    if (this.#running.has(id)) return { kind: 'close', reason: 'a request with this id is running' };
    const read = this.#read(request);
    if (!read.ok) return { kind: 'refuse', response: { type: 'res', id, ok: false, error: read.error } };
    this.#running.add(id);
    return { kind: 'pass', message: read.value };
  }

  #read({ id, op, args, every }: Extract<Asking, { readonly type: 'req' }>): Result<RequestMessage, OpError> {
    const asked = askedIn(op, args);
    if (asked === null) return err({ code: 'notAvailable' });
    const refusal = this.#refusalOf(asked);
    if (refusal !== null) return err(refusal);
    if (this.#running.size >= this.#limits.runningRequests || !this.#requestRate.take())
      return err({ code: 'tooMany' });
    const { args: reader = v.never(), isShared } = ruleOf(asked);
    const read = readAs(this.person, asked === op ? reader : v.object({ name: v.string(), args: reader }), args);
    if (!read.ok) return err({ code: read.error });
    const { account } = this.person;
    if (account !== undefined && !this.tenants.take(account, asked)) return err({ code: 'tooMany' });
    const request = { type: 'req', id, op, args: read.value } as const;
    if (every === undefined) return ok(request);
    if (!isShared) return ok({ ...request, isRepeat: true });
    return ok({ ...request, every: Math.min(Math.max(every, repeatEvery.least), repeatEvery.most) });
  }

  #refusalOf(operation: Operation): OpError | null {
    if (may(this.person, operation)) return null;
    const role = roleNeededFor(operation, this.person);
    return role === null ? { code: 'notAvailable' } : { code: 'forbidden', role };
  }

  /** A tenant's topics have no rows of another account anyway, but a stream in a filter has its account polled. */
  #filterRefusal(filter: TopicFilter): OpError | null {
    if (filter.stream !== undefined && !isOwnStream(this.person, filter.stream)) return { code: 'notAvailable' };
    return isAboutAssets(filter) ? this.#refusalOf('watch:streams') : null;
  }
}

/** With such a filter, any topic can list streams or consumers, or make the engine poll their details. */
function isAboutAssets({ stream, trend }: TopicFilter): boolean {
  return stream !== undefined || (trend !== undefined && trend.kind !== 'cluster' && trend.kind !== 'server');
}
