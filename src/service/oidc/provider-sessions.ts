import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { providerRefusals } from '#service/access/refusals.ts';
import type { NamedPerson } from '#service/access/roles-file.ts';
import type { Secrets } from '#service/access/secrets.ts';
import { RecentKeys } from '#service/log/recent-keys.ts';
import { errorCode } from '#service/state/files.ts';
import { parseJson } from '#service/state/json-file.ts';
import type { Terminal } from '#service/terminal.ts';
import type { Identified, IdentityProvider, ProviderTokens } from './provider.ts';
import type { ProviderFault } from './provider-fault.ts';

/** A session that is in use is confirmed this often, and lets no one in once that has failed for so long (ms). */
export const confirmation = { every: 60_000, lasts: 300_000, retryAfter: 10_000 } as const;

const sessionSchema = v.object({
  /** The issuer and the client ID. No other provider may be sent these tokens. */
  registration: v.string(),
  person: v.object({ name: v.string(), groups: v.pipe(v.array(v.string()), v.readonly()) }),
  tokens: v.object({ subject: v.string(), accessToken: v.string(), refreshToken: v.nullable(v.string()) }),
  kept: v.nullish(v.object({ claims: v.record(v.string(), v.unknown()), expiresAt: v.number() }), null),
  startedAt: v.number(),
  confirmedAt: v.number(),
});
type ProviderSession = v.InferOutput<typeof sessionSchema>;

const noRefreshToken =
  'The identity provider gave no refresh token, so this sign-in ends with its access token. Allow the client the scope offline_access. Some providers also need --oidc-auth-params prompt=consent, and Google needs access_type=offline&prompt=consent there.';

/** Keeps each sign-in in step with the provider. Its tokens are enclosed with the browser's cookie. */
export class ProviderSessions {
  /** By cookie. A provider takes a second use of a refresh token for theft. */
  readonly #confirming = new Map<string, Promise<void>>();
  readonly #attempts = new RecentKeys(confirmation.retryAfter);
  readonly #warnings = new RecentKeys(confirmation.lasts);

  constructor(
    private readonly registration: string,
    private readonly provider: IdentityProvider,
    private readonly cookies: Secrets,
    private readonly terminal: Terminal,
  ) {}

  /** The enclosure of a new session. */
  begin({ person, kept, doubts }: Identified, tokens: ProviderTokens): string {
    if (tokens.refreshToken === null) this.#warn(noRefreshToken);
    for (const doubt of doubts) this.#warn(doubt);
    const now = Date.now();
    const session: ProviderSession = {
      registration: this.registration,
      person,
      tokens,
      kept,
      startedAt: now,
      confirmedAt: now,
    };
    return JSON.stringify(session);
  }

  /** Waits for the provider only if its last word is too old. */
  async personOf(cookie: string): Promise<Result<NamedPerson, keyof typeof providerRefusals>> {
    let session = await this.#read(cookie);
    if (session !== null && ageOf(session) >= confirmation.every) {
      this.#startConfirming(cookie);
      if (ageOf(session) >= confirmation.lasts) await this.#confirming.get(cookie);
      session = await this.#read(cookie);
    }
    if (session === null) return err('providerEnded');
    return ageOf(session) < confirmation.lasts ? ok(session.person) : err('providerDown');
  }

  /** For a sign-out, which does not wait for the provider. */
  async revoke(cookie: string): Promise<void> {
    const session = await this.#read(cookie);
    if (session === null) return;
    void this.provider.revoke(session.tokens).then((revoked) => {
      if (!revoked.ok)
        this.#warn(`The identity provider has not revoked the token of ${session.person.name}. ${revoked.error.text}`);
    });
  }

  #startConfirming(cookie: string): void {
    if (this.#confirming.has(cookie) || !this.#attempts.isNew(cookie, Date.now())) return;
    const confirming = this.#confirm(cookie)
      .catch((error: unknown) => this.#warn(`A sign-in cannot be saved (${errorCode(error)}).`))
      .finally(() => this.#confirming.delete(cookie));
    this.#confirming.set(cookie, confirming);
  }

  async #confirm(cookie: string): Promise<void> {
    const before = await this.#read(cookie);
    if (before === null) return;
    const issued = await this.provider.refresh(before.tokens, before.startedAt);
    if (!issued.ok) return this.#failed(cookie, before, issued.error);
    // At once, because the earlier refresh token may be used up.
    const session = { ...before, tokens: issued.value.tokens };
    await this.#write(cookie, session);
    const identified = await this.provider.identify(issued.value, before.kept);
    if (!identified.ok) return this.#failed(cookie, session, identified.error);
    const { person, kept } = identified.value;
    await this.#write(cookie, { ...session, person, kept, confirmedAt: Date.now() });
  }

  async #failed(
    cookie: string,
    { person: { name } }: ProviderSession,
    { isDenial, text }: ProviderFault,
  ): Promise<void> {
    if (isDenial) {
      await this.#write(cookie, null);
      this.terminal.say(`The sign-in of ${name} has ended. ${text}`, { event: 'sign-out', person: name });
    } else this.#warn(`The identity provider does not confirm sign-ins. ${text}`);
  }

  async #read(cookie: string): Promise<ProviderSession | null> {
    const session = parseJson((await this.cookies.enclosureOf(cookie)) ?? '', sessionSchema);
    if (session?.registration !== this.registration) return null;
    return Date.now() - session.startedAt < this.cookies.lifetime ? session : null;
  }

  #write(cookie: string, session: ProviderSession | null): Promise<void> {
    return this.cookies.enclose(cookie, JSON.stringify(session));
  }

  #warn(text: string): void {
    if (this.#warnings.isNew(text, Date.now())) this.terminal.warn(text, { event: 'sign-in' });
  }
}

/** A clock that is set back must not prolong it. */
function ageOf({ confirmedAt }: ProviderSession): DurationMs {
  return Math.abs(Date.now() - confirmedAt);
}
