import type { EchoGuard } from '#collect/api/echo-guard.ts';
import type { Clock } from '#domain/base/clock.ts';
import { accountId, accountInKey, type AccountId } from '#domain/base/ids.ts';
import { isRecord } from '#lib/is-record.ts';
import { plainJson } from '#lib/plain-json.ts';
import { sleep } from '#lib/waiting.ts';
import type { OpCall } from '#engine/serving/op-server.ts';

/** What the client library sends is not metered. Listing objects takes a consumer, whose life leaves about this much. */
const leastBytes = 8192;
const maxKnown = 100;

/** Makes what an open page or dialog repeats by itself wait for room in the echo. Its first read never waits. */
export class RepeatedReads {
  /** The echo that each had the last time. */
  readonly #echoes = new Map<string, number>();
  #releases = 0;

  constructor(
    private readonly echo: Pick<EchoGuard, 'admit' | 'isStored' | 'totalOf'>,
    private readonly clock: Clock,
  ) {}

  /** Runs any operation of a page. */
  run<Value>(op: string, args: unknown, call: OpCall, read: () => Promise<Value>): Promise<Value> {
    // The answers of those that are waiting are outdated after an action, even after one that found its plan changed.
    if (op === 'runCommand') return read().finally(() => this.release());
    const account = op === 'planCommand' || op === 'accountQuery' ? accountIn(args) : null;
    return account !== null && this.echo.isStored(account)
      ? this.#inTurn(account, plainJson(args), call, read)
      : read();
  }

  release(): void {
    this.#releases += 1;
  }

  async #inTurn<Value>(account: AccountId, key: string, call: OpCall, read: () => Promise<Value>): Promise<Value> {
    const turn = { kind: 'shown', key, bytes: Math.max(leastBytes, this.#echoes.get(key) ?? 0) } as const;
    const releases = this.#releases;
    const isHeld = () => call.isRepeat === true && releases === this.#releases && !call.signal.aborted;
    while (isHeld() && !this.echo.admit(account, turn)) await sleep(this.clock, 1000, call.signal);
    const before = this.echo.totalOf(account);
    const value = await read();
    this.#echoes.delete(key);
    this.#echoes.set(key, this.echo.totalOf(account) - before);
    for (const old of [...this.#echoes.keys()].slice(0, -maxKnown)) this.#echoes.delete(old);
    return value;
  }
}

/** Commands and account queries name their target in the same way. */
function accountIn(args: unknown): AccountId | null {
  if (!isRecord(args)) return null;
  const { account, stream, consumer, command = args['args'] } = args;
  if (typeof account === 'string') return accountId(account);
  const key = [stream, consumer].find((one) => typeof one === 'string');
  return key === undefined ? accountIn(command) : accountInKey(key);
}
