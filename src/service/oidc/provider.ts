import * as client from 'openid-client';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { NamedPerson } from '#service/access/roles-file.ts';
import { doubtsAbout } from './claim-doubts.ts';
import {
  claimsToKeep,
  combineClaims,
  hasAllClaims,
  personInClaims,
  type KeptClaims,
  type ProviderClaims,
} from './claims.ts';
import type { OidcSetup } from './oidc-setup.ts';
import { faultOfProvider, faultOfUserInfo, type ProviderFault } from './provider-fault.ts';
import { orThrow, providerFetch } from './provider-fetch.ts';
import { habitsOf } from './provider-habits.ts';
import { SharedTokens } from './shared-tokens.ts';

/** A refresh that is given up may still use up its token and so end the session. A discovery can be repeated. */
const timeoutSeconds = { discovery: 5, other: 30 } as const;
/** Anyone can start a sign-in, and must not cause a request each time (ms). */
const discoveryLasts: DurationMs = 5000;
const usualScopes = ['email', 'profile', 'groups', 'offline_access'];

/** What ties the provider's response to the browser that asked. */
export interface FlowSecrets {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface ProviderTokens {
  readonly subject: string;
  readonly accessToken: string;
  readonly refreshToken: string | null;
}

export interface Issued {
  readonly tokens: ProviderTokens;
  /** `null`: the response had none, which a refresh may do. */
  readonly idToken: KeptClaims | null;
}

export interface Identified {
  readonly person: NamedPerson;
  readonly kept: KeptClaims | null;
  /** For the log, at a sign-in. */
  readonly doubts: readonly string[];
}

export type Asked<T> = Promise<Result<T, ProviderFault>>;

/** All requests to the identity provider. */
export class IdentityProvider {
  #discovery: { readonly at: number; readonly config: Promise<client.Configuration> } | null = null;
  readonly #shared = new SharedTokens();

  constructor(
    private readonly setup: OidcSetup,
    private readonly callback: string,
    private readonly fetch = providerFetch(setup),
  ) {}

  /** Fails if the provider cannot be used. */
  check(): Asked<client.Configuration> {
    return this.#ask((config) => Promise.resolve(config));
  }

  /** `isAfresh`: the provider is to ask who it is, even if it has a session. */
  signInUrl({ state, nonce, verifier }: FlowSecrets, isAfresh: boolean): Asked<URL> {
    return this.#ask(async (config) => {
      const { parameters } = this.setup;
      const prompts = `${isAfresh ? 'login' : ''} ${parameters['prompt'] ?? ''}`.match(/\S+/g);
      return client.buildAuthorizationUrl(config, {
        ...parameters,
        redirect_uri: this.callback,
        scope: [...new Set(['openid', ...(this.setup.scopes ?? scopesFor(config.serverMetadata()))])].join(' '),
        state,
        nonce,
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
        ...(prompts !== null && { prompt: [...new Set(prompts)].join(' ') }),
      });
    });
  }

  /** `query`: with which the provider has sent the browser back. */
  redeem(query: string, { state, nonce, verifier }: FlowSecrets): Asked<Issued> {
    return this.#ask(async (config) => {
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
      const issued = issuedIn(
        await client.authorizationCodeGrant(config, new URL(this.callback + query), checks),
        null,
      );
      if (sharesTokens(config) && issued.tokens.refreshToken !== null) this.#shared.signedIn(issued.tokens);
      return issued;
    });
  }

  /** `startedAt`: when the session began. */
  async refresh(tokens: ProviderTokens, startedAt: number): Asked<Issued> {
    if (tokens.refreshToken === null) return ok({ tokens, idToken: null });
    const found = await this.check();
    if (!found.ok) return found;
    const ask = (used: ProviderTokens) =>
      this.#ask(async (config) => issuedIn(await client.refreshTokenGrant(config, used.refreshToken ?? ''), used));
    return sharesTokens(found.value) ? this.#shared.refresh({ tokens, startedAt }, ask) : ask(tokens);
  }

  /** Does nothing if the provider offers no revocation, or if the person's other sessions use the same token. */
  revoke({ refreshToken }: ProviderTokens): Asked<null> {
    return this.#ask(async (config) => {
      if (refreshToken !== null && config.serverMetadata().revocation_endpoint !== undefined && !sharesTokens(config))
        await client.tokenRevocation(config, refreshToken, { token_type_hint: 'refresh_token' });
      return null;
    });
  }

  /** Asks the UserInfo endpoint for what a new ID token lacks. `earlier` stands in if there is none. */
  async identify({ tokens, idToken }: Issued, earlier: KeptClaims | null): Asked<Identified> {
    const isComplete = idToken !== null && hasAllClaims(idToken.claims, this.setup);
    const userInfo = isComplete ? ok({}) : await this.#userInfo(tokens);
    if (!userInfo.ok) return userInfo;
    const kept = claimsToKeep(idToken ?? earlier, userInfo.value, this.setup);
    if (idToken === null && kept !== null && Date.now() >= kept.expiresAt) {
      const names = Object.keys(kept.claims).join('" and "');
      const text = `Its ID token has expired, and only that token held "${names}". Have the provider renew the ID token, or send the same at its UserInfo endpoint.`;
      return err({ isDenial: true, text });
    }
    const claims = combineClaims((idToken ?? kept)?.claims ?? {}, userInfo.value);
    const person = personInClaims(claims, this.setup);
    if (!person.ok) return err({ isDenial: true, text: person.error });
    return ok({ person: person.value, kept, doubts: doubtsAbout(claims, person.value, this.setup) });
  }

  async #userInfo({ accessToken, subject }: ProviderTokens): Asked<ProviderClaims> {
    const found = await this.check();
    if (!found.ok) return found;
    if (found.value.serverMetadata().userinfo_endpoint === undefined) return ok({});
    return client
      .fetchUserInfo(found.value, accessToken, subject)
      .then(ok, (error: unknown) => err(faultOfUserInfo(error)));
  }

  async #ask<T>(request: (config: client.Configuration) => Promise<T>): Asked<T> {
    if (this.#discovery === null || Math.abs(Date.now() - this.#discovery.at) > discoveryLasts)
      this.#discovery = { at: Date.now(), config: this.#discover() };
    try {
      return ok(await request(await this.#discovery.config));
    } catch (error) {
      return err(faultOfProvider(error));
    }
  }

  async #discover(): Promise<client.Configuration> {
    const { issuer, clientId, clientSecret } = this.setup;
    const config = await client.discovery(issuer, clientId, undefined, authentication(orThrow(clientSecret())), {
      [client.customFetch]: this.fetch,
      timeout: timeoutSeconds.discovery,
      // oxlint-disable-next-line typescript/no-deprecated -- marked only as a warning; such an issuer is on this machine
      execute: issuer.protocol === 'http:' ? [client.allowInsecureRequests] : [],
    });
    // The library would accept the people of every organisation that uses Entra ID.
    if (config.serverMetadata().issuer.includes('{tenantid}'))
      throw new Error('this issuer stands for all tenants of Entra ID. Put the ID of your tenant into --oidc-issuer');
    config.timeout = timeoutSeconds.other;
    return config;
  }
}

function scopesFor(metadata: client.ServerMetadata): readonly string[] {
  const listed = metadata.scopes_supported ?? ['email', 'profile'];
  const { hasOfflineTokens } = habitsOf(metadata);
  return usualScopes.filter((scope) => listed.includes(scope) && !(scope === 'offline_access' && hasOfflineTokens));
}

function sharesTokens(config: client.Configuration): boolean {
  return habitsOf(config.serverMetadata()).hasOneTokenPerPerson;
}

/** In the body if possible, because providers disagree on how the header is encoded. */
function authentication(secret: string | null): client.ClientAuth {
  if (secret === null) return client.None();
  return (server, ...request) => {
    const takesPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post') === true;
    const authenticate = takesPost ? client.ClientSecretPost(secret) : client.ClientSecretBasic(secret);
    authenticate(server, ...request);
  };
}

function issuedIn(
  response: client.TokenEndpointResponse & client.TokenEndpointResponseHelpers,
  earlier: ProviderTokens | null,
): Issued {
  const claims = response.claims();
  const subject = earlier?.subject ?? claims?.sub;
  if (subject === undefined || (claims?.sub ?? subject) !== subject)
    throw new Error('the ID token is of another person');
  const refreshToken = response.refresh_token ?? earlier?.refreshToken ?? null;
  const idToken = claims === undefined ? null : { claims, expiresAt: claims.exp * 1000 };
  return { tokens: { subject, accessToken: response.access_token, refreshToken }, idToken };
}
