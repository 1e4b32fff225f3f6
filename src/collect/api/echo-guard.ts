import type { Clock } from '#domain/base/clock.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { envelopeBytes, raisedEchoLimit, storesEcho } from '#domain/cluster/model/api-echo.ts';
import type { Observation, PollPeriods } from '#domain/replies/observation.ts';
import { defaultPollLimits, type PollLimits } from '#domain/session/installation/poll-limits.ts';
import type { AnsweredRequest, Transport } from '#transport/transport.ts';
import type { ApiTraffic } from './api-cost.ts';
import { EchoLedger, type EchoRead } from './echo-ledger.ts';

/** For reads that are still to be sent. A reply is embedded as a JSON string, with each quote escaped. */
export function expectedEcho({ requests, bytes }: ApiTraffic): number {
  return 1.2 * bytes + requests * envelopeBytes;
}

const [quote, backslash] = [0x22, 0x5c];

function escapedLength(json: Uint8Array): number {
  return json.reduce((length, byte) => length + (byte === quote || byte === backslash ? 2 : 1), 0);
}

/** These have no echo: the requests of the system account, and direct reads of stored messages. */
const withoutEcho = /^\$SYS\.|\.DIRECT\.GET\./;

/**
 * The leader's reply with a stored message has none either, but its refusal has, such as "no message found".
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/jetstream_api.go#L4032
 */
function isStoredMessage(subject: string, reply: Uint8Array): boolean {
  return subject.includes('.STREAM.MSG.GET.') && !new TextDecoder().decode(reply.subarray(0, 100)).includes('"error":');
}

export interface EchoGuardDeps {
  readonly clock: Clock;
  readonly limits?: (() => PollLimits | undefined) | undefined;
  /** The account that the main connection belongs to, if it sees no other. */
  readonly tenant: AccountId | undefined;
  /** The prefix under which the main connection reaches the account's API. */
  readonly prefixOf: (account: AccountId) => readonly string[] | null;
}

/** Holds back the polls of each account in which a stream stores their echo. */
export class EchoGuard {
  readonly #ledgers = new Map<AccountId, EchoLedger>();
  #storing: ReadonlySet<AccountId> = new Set();
  #raisedAt: LocalMs | null = null;

  constructor(private readonly deps: EchoGuardDeps) {}

  get raisedUntil(): number | null {
    const { duration } = raisedEchoLimit;
    const at = this.#raisedAt;
    return at !== null && Math.abs(this.deps.clock.now() - at) < duration ? at + duration : null;
  }

  get bytesPerMinute(): number {
    const configured = 1024 * (this.deps.limits?.() ?? defaultPollLimits).storedKibPerMinute;
    return Math.max(configured, this.raisedUntil === null ? 0 : raisedEchoLimit.bytesPerMinute);
  }

  setRaised(isRaised: boolean): void {
    this.#raisedAt = isRaised ? this.deps.clock.now() : null;
    if (isRaised) for (const ledger of this.#ledgers.values()) ledger.checkForRoom();
  }

  /** Sets the accounts that have such a stream, each with its {@link EchoLedger.ceiling}. */
  setStoring(ceilings: ReadonlyMap<AccountId, number | null>): void {
    this.#storing = new Set(ceilings.keys());
    for (const [account, ceiling] of ceilings) this.#ledgerOf(account).ceiling = ceiling;
  }

  /** The reads that follow a list begin before there is a model of it. */
  observe(observation: Observation): void {
    const { tenant } = this.deps;
    if (tenant === undefined || this.isStored(tenant)) return;
    if (observation.kind !== 'api' || observation.what !== 'streams') return;
    for (const item of observation.items.values())
      if (item.kind === 'reported' && storesEcho(item.detail.config)) this.setStoring(new Map([[tenant, null]]));
  }

  /** Enters all API requests on a connection, those of actions too. `own`: the account that it belongs to. */
  meter(transport: Transport, own = this.deps.tenant): void {
    transport.onAnswered?.((request) => {
      if (withoutEcho.test(request.subject)) return;
      const account = own ?? this.#importing(request);
      if (account === undefined) return;
      const around = envelopeBytes + escapedLength(request.body);
      for (const { payload } of request.replies)
        if (!isStoredMessage(request.subject, payload)) this.#ledgerOf(account).charge(around + escapedLength(payload));
    });
  }

  isStored(account: AccountId): boolean {
    return this.#storing.has(account);
  }

  isPaused(account: AccountId): boolean {
    return this.isStored(account) && this.#ledgerOf(account).isPaused;
  }

  /** See {@link EchoLedger.admit}. Always, in an account without such a stream. */
  admit(account: AccountId, read: EchoRead): boolean {
    return !this.isStored(account) || this.#ledgerOf(account).admit(read);
  }

  /** Corrects the estimate of the latest read of its kind. */
  pace(account: AccountId, read: EchoRead): void {
    this.#ledgerOf(account).pace(read);
  }

  /** The echo of all that was asked in the account so far. */
  totalOf(account: AccountId): number {
    return this.#ledgers.get(account)?.total ?? 0;
  }

  /** `null`: nothing holds the polls back. */
  periodsOf(account: AccountId, list: ApiTraffic, sweep: ApiTraffic): PollPeriods | null {
    if (!this.isStored(account)) return null;
    const periods = this.#ledgerOf(account).periods(expectedEcho(list), expectedEcho(sweep));
    return this.isPaused(account) ? { ...periods, isPaused: true } : periods;
  }

  #importing({ subject }: AnsweredRequest): AccountId | undefined {
    return [...this.#storing].find((account) => {
      const prefix = this.deps.prefixOf(account);
      return prefix !== null && subject.startsWith(`${prefix.join('.')}.`);
    });
  }

  #ledgerOf(account: AccountId): EchoLedger {
    const ledger = this.#ledgers.get(account) ?? new EchoLedger(this.deps.clock, () => this.bytesPerMinute);
    this.#ledgers.set(account, ledger);
    return ledger;
  }
}
