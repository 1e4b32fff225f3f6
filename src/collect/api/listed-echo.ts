import type { AccountId, StreamName } from '#domain/base/ids.ts';
import { storesEcho } from '#domain/cluster/model/api-echo.ts';
import type { ApiFacts } from '#domain/cluster/facts/api-facts.ts';
import type { PollPeriods } from '#domain/replies/observation.ts';
import { consumerTraffic, type ApiTraffic } from './api-cost.ts';
import { expectedEcho, type EchoGuard } from './echo-guard.ts';

/** A list that fails with less than this was refused or got no reply. */
const errorBytes = 2048;

/** Tells the polls of an account that is read through its API which of their reads the echo leaves room for. */
export class ListedEcho {
  /** As last measured. */
  consumerBytes: number | undefined;
  #list: ApiTraffic = { requests: 1, bytes: 0 };
  #isRetryDue = false;

  constructor(
    private readonly guard: EchoGuard,
    private readonly account: AccountId,
    private readonly facts: () => ApiFacts | null,
  ) {}

  get isStored(): boolean {
    return this.guard.isStored(this.account);
  }

  get periods(): PollPeriods | null {
    return this.guard.periodsOf(this.account, this.#list, this.#consumersOf([...(this.facts()?.streams.keys() ?? [])]));
  }

  /** A failure is tried again as usual, or one hiccup would look like an outage of minutes. */
  mayList(): boolean {
    if (this.#isRetryDue && !this.guard.isPaused(this.account)) return true;
    return this.guard.admit(this.account, { kind: 'list', bytes: expectedEcho(this.#list) });
  }

  listed(list: ApiTraffic, hasFailed: boolean): void {
    this.#isRetryDue = hasFailed && list.bytes < errorBytes;
    if (!hasFailed) this.#list = list;
    this.guard.pace(this.account, { kind: 'list', bytes: expectedEcho(list) });
  }

  /** The first of these streams, as far as their consumers may be read now. */
  toSweep(streams: readonly StreamName[]): readonly StreamName[] {
    const refused = streams.findIndex(
      (name) => !this.guard.admit(this.account, { kind: 'sweep', bytes: expectedEcho(this.#consumersOf([name])) }),
    );
    return refused === -1 ? streams : streams.slice(0, refused);
  }

  /** A change of the storing stream itself is read at once, because it may be the remedy. */
  isStoring(name: StreamName): boolean {
    return storesEcho(this.facts()?.streams.get(name)?.report?.detail.config ?? null);
  }

  mayRead(name: StreamName, what: 'stream' | 'consumers' | 'both'): boolean {
    const info = { requests: 1, bytes: this.#list.bytes / Math.max(1, this.facts()?.streams.size ?? 0) };
    const parts = [...(what === 'consumers' ? [] : [info]), ...(what === 'stream' ? [] : [this.#consumersOf([name])])];
    const bytes = parts.reduce((sum, part) => sum + expectedEcho(part), 0);
    return this.guard.admit(this.account, { kind: 'shown', key: `${what} ${name}`, bytes });
  }

  #consumersOf(names: readonly StreamName[]): ApiTraffic {
    const counts = names.map((name) => this.facts()?.streams.get(name)?.report?.detail.state.consumers ?? 0);
    return consumerTraffic(counts, this.consumerBytes);
  }
}
