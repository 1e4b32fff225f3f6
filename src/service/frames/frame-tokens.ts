import { randomBytes, randomUUID } from 'node:crypto';
import type { DurationMs } from '#domain/base/time.ts';
import { frameTokenPrefix, type FrameRefusal } from '#domain/session/access/frame-tokens.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { holderKey } from '#service/access/holder.ts';
import { digest } from '#service/access/secrets.ts';

/** Of tokens that are valid at one time. No one account or person can use up the first. */
export const tokenLimits = { inAll: 20_000, ofAccount: 1000, ofPerson: 500 } as const;
/** For so long after its expiry, a token is still told from an unknown one, unless its place is needed (ms). */
const rememberedFor: DurationMs = 24 * 3_600_000;

export interface TokenOrder {
  readonly person: Person;
  readonly cluster: string;
  readonly lifetime: DurationMs;
  /** The token works only while this holds. */
  readonly isIssuerValid: () => Promise<boolean>;
}

/** A host can hand it to its frame as it is. */
export interface IssuedToken {
  /** For revoking it. Not secret. */
  readonly id: string;
  readonly kind: 'service';
  readonly value: string;
  /** Since 1970 (ms). */
  readonly expiresAt: number;
}

/** What may be told of a token. */
export interface TokenFacts extends Pick<TokenOrder, 'person' | 'lifetime'> {
  readonly id: string;
}

interface KeptToken extends TokenOrder, TokenFacts {
  readonly holder: string;
  readonly expiresAt: number;
  isRevoked: boolean;
}

/** The tokens of frames. Only their hashes are kept, and only in memory, so a restart ends them all. */
export class FrameTokens {
  /** By hash, oldest first. */
  readonly #kept = new Map<string, KeptToken>();

  constructor(
    private readonly now: () => number,
    private readonly limits: Readonly<Record<keyof typeof tokenLimits, number>> = tokenLimits,
  ) {}

  /** Fails with the limit that is reached. */
  issue(order: TokenOrder): Result<IssuedToken, keyof typeof tokenLimits> {
    const holder = holderKey(order.person);
    const now = this.now();
    const ofAccount: KeptToken[] = [];
    for (const [hash, token] of this.#kept) {
      if (isCurrent(token, now)) {
        if (token.person.account === order.person.account) ofAccount.push(token);
      } else if (this.#kept.size >= this.limits.inAll || now >= token.expiresAt + rememberedFor)
        this.#kept.delete(hash);
    }
    if (ofAccount.filter((token) => token.holder === holder).length >= this.limits.ofPerson) return err('ofPerson');
    if (order.person.account !== undefined && ofAccount.length >= this.limits.ofAccount) return err('ofAccount');
    if (this.#kept.size >= this.limits.inAll) return err('inAll');
    const [id, expiresAt] = [randomUUID(), now + order.lifetime];
    const value = `${frameTokenPrefix}${randomBytes(32).toString('base64url')}`;
    this.#kept.set(digest(value), { ...order, id, holder, expiresAt, isRevoked: false });
    return ok({ id, kind: 'service', value, expiresAt });
  }

  /** Whom the token with this hash lets into this cluster now. */
  async holderOf(hash: string, cluster: string): Promise<Result<Person, FrameRefusal>> {
    const token = this.#kept.get(hash);
    if (token?.cluster !== cluster) return err('unknown');
    if (!(await token.isIssuerValid()) || token.isRevoked) return err('revoked');
    return this.now() < token.expiresAt ? ok(token.person) : err('expired');
  }

  /** Returns the cluster's tokens that it ended. */
  revoke(cluster: string, isMeant: (token: TokenFacts) => boolean): readonly TokenFacts[] {
    const now = this.now();
    const meant = [...this.#kept.values()].filter(
      (token) => token.cluster === cluster && isCurrent(token, now) && isMeant(token),
    );
    for (const token of meant) token.isRevoked = true;
    return meant;
  }
}

function isCurrent({ isRevoked, expiresAt }: KeptToken, now: number): boolean {
  return !isRevoked && now < expiresAt;
}
