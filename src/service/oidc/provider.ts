import * as client from 'openid-client';
import type { DurationMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import type { NamedPerson } from '../access/roles-file';
import { hasNameAndGroups, personInClaims, type ProviderClaims } from './claims';
import type { OidcSetup } from './oidc-setup';
import { faultOfProvider, type ProviderFault } from './provider-fault';
import { orThrow, providerFetch } from './provider-fetch';

const timeoutSeconds = 5;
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

interface Issued {
  readonly tokens: ProviderTokens;
  /** Of the ID token, if there is one. */
  readonly claims: ProviderClaims;
}

type Asked<T> = Promise<Result<T, ProviderFault>>;

/** All requests to the identity provider. */
export class IdentityProvider {
  #discovery: { readonly at: number; readonly config: Promise<client.Configuration> } | null = null;

  constructor(
    private readonly setup: OidcSetup,
    private readonly callback: string,
  ) {}

  check(): Asked<null> {
    return this.#ask(() => Promise.resolve(null));
  }

  /** `isAfresh`: the provider is to ask who it is, even if it has a session. */
  signInUrl({ state, nonce, verifier }: FlowSecrets, isAfresh: boolean): Asked<URL> {
    return this.#ask(async (config) => {
      const listed = config.serverMetadata().scopes_supported ?? ['email', 'profile'];
      const scopes = this.setup.scopes ?? usualScopes.filter((scope) => listed.includes(scope));
      return client.buildAuthorizationUrl(config, {
        redirect_uri: this.callback,
        scope: [...new Set(['openid', ...scopes])].join(' '),
        state,
        nonce,
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
        ...(isAfresh && { prompt: 'login' }),
      });
    });
  }

  /** `query`: with which the provider has sent the browser back. */
  redeem(query: string, { state, nonce, verifier }: FlowSecrets): Asked<Issued> {
    return this.#ask(async (config) => {
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
      return issuedIn(await client.authorizationCodeGrant(config, new URL(this.callback + query), checks), null);
    });
  }

  refresh(tokens: ProviderTokens): Asked<Issued> {
    const { refreshToken } = tokens;
    if (refreshToken === null) return Promise.resolve(ok({ tokens, claims: {} }));
    return this.#ask(async (config) => issuedIn(await client.refreshTokenGrant(config, refreshToken), tokens));
  }

  /** Asks the UserInfo endpoint for what the ID token lacks. */
  async identify({ tokens, claims }: Issued): Asked<NamedPerson> {
    const more = await this.#ask<ProviderClaims>(async (config) =>
      hasNameAndGroups(claims, this.setup) || config.serverMetadata().userinfo_endpoint === undefined
        ? {}
        : client.fetchUserInfo(config, tokens.accessToken, tokens.subject),
    );
    if (!more.ok) return more;
    const person = personInClaims({ ...claims, ...more.value }, this.setup);
    return person.ok ? person : err({ isDenial: true, text: person.error });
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
    return client.discovery(issuer, clientId, undefined, authentication(orThrow(clientSecret())), {
      [client.customFetch]: providerFetch(this.setup),
      timeout: timeoutSeconds,
      // oxlint-disable-next-line typescript/no-deprecated -- marked only as a warning; such an issuer is on this machine
      execute: issuer.protocol === 'http:' ? [client.allowInsecureRequests] : [],
    });
  }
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
  return { tokens: { subject, accessToken: response.access_token, refreshToken }, claims: claims ?? {} };
}
