import type { Clock } from '#domain/base/clock.ts';
import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { AccountIndex } from '#collect/access/account-index.ts';
import type { RoundResult } from '#collect/rounds/round.ts';

const mebibyte = 1024 * 1024;

/** In bytes after decompression. */
export const sizeLimits = {
  /** Up to this, an account is always read with its consumers, which has each replica's own word. */
  small: mebibyte / 2,
  /** Of all replies that are under way at once. */
  round: 8 * mebibyte,
  /** Of one server's reply. Three quarters of what can be read, because it is an estimate. */
  reply: 48 * mebibyte,
} as const;

/** Until it is measured. A stream or consumer with its configuration takes 0.7 to 1.1 KB on each of its servers. */
const usualAssetBytes = 900;
/** With fewer, the rest of the replies would distort the measurement. */
const minMeasured = 100;
/** One may be a coincidence. */
const cutOffsToStepDown = 2;
const retryAfter: DurationMs = 1_800_000;

/** How an account's consumers are read: from all servers together, from one after the other, or not at all. */
export type ConsumerRoute = 'together' | 'inTurn' | 'omitted';

/** Estimates the size of an account with its consumers, which the system API can only send whole. */
export class ReplySizes {
  readonly #assetBytes = new Map<AccountId, number>();
  readonly #cutOffs = new Map<AccountId, number>();
  readonly #steppedDown = new Map<AccountId, { readonly to: ConsumerRoute; readonly at: LocalMs }>();

  constructor(
    private readonly index: Pick<AccountIndex, 'assetsOf'>,
    private readonly clock: Pick<Clock, 'now'>,
  ) {}

  /** From one server, or from all. */
  bytesOf(account: AccountId, server?: ServerName): number {
    return this.assetsOf(account, server && new Set([server])) * (this.#assetBytes.get(account) ?? usualAssetBytes);
  }

  assetsOf(account: AccountId, servers?: ReadonlySet<ServerName>): number {
    let assets = 0;
    for (const [server, own] of this.index.assetsOf(account)) if (servers?.has(server) ?? true) assets += own;
    return assets;
  }

  isSmall(account: AccountId): boolean {
    return this.bytesOf(account) <= sizeLimits.small;
  }

  routeOf(account: AccountId): ConsumerRoute {
    if (this.isSmall(account)) return 'together';
    const servers = [...this.index.assetsOf(account).keys()];
    if (servers.some((server) => this.bytesOf(account, server) > sizeLimits.reply)) return 'omitted';
    const stepped = this.#steppedDown.get(account);
    if (stepped === undefined) return this.bytesOf(account) > sizeLimits.round ? 'inTurn' : 'together';
    return this.clock.now() - stepped.at < retryAfter ? stepped.to : 'inTurn';
  }

  /** Learns from a round that asked for these accounts with their consumers. */
  note(accounts: readonly AccountId[], { answered, bytes, isCutOff }: RoundResult): void {
    const assets = accounts.reduce((sum, account) => sum + this.assetsOf(account, answered), 0);
    for (const account of accounts) {
      if (isCutOff) this.#noteCutOff(account);
      else if (answered.size > 0) this.#cutOffs.delete(account);
      if (assets >= minMeasured) this.#assetBytes.set(account, bytes / assets);
    }
  }

  #noteCutOff(account: AccountId): void {
    const count = (this.#cutOffs.get(account) ?? 0) + 1;
    this.#cutOffs.set(account, count % cutOffsToStepDown);
    if (count < cutOffsToStepDown || this.isSmall(account)) return;
    const to = this.routeOf(account) === 'together' ? 'inTurn' : 'omitted';
    this.#steppedDown.set(account, { to, at: this.clock.now() });
  }
}
