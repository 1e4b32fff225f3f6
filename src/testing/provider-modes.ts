/** How the tests' identity provider imitates others, after their source code or their documentation. */
export interface ProviderMode {
  /** The options that the manual gives for this provider. */
  readonly recipe: readonly string[];
  /**
   * What gets a client a refresh token: the scope `offline_access` with `prompt=consent` as the standard says, that
   * scope alone, `access_type=offline` with `prompt=consent`, or nothing special.
   */
  readonly offline: 'consent' | 'scope' | 'accessType' | 'always';
  /** `'person'`: revoking one token revokes all of that person's. By default it revokes only that one. */
  readonly revokes?: false | 'person';
  readonly hasOneTokenPerPerson?: true;
  readonly routes?: Readonly<Record<string, string>>;
  /** What replaces the usual claims: everywhere, and at the UserInfo endpoint. */
  readonly claims?: object;
  readonly userInfo?: object;
  /** The status, without a reason, for an access token that has expired. */
  readonly refusesUserInfoWith?: number;
  /** The error for a wrong client secret. */
  readonly wrongSecret?: string;
}

export const providerModes = {
  standard: { recipe: ['--oidc-auth-params=prompt=consent'], offline: 'consent' },
  keycloak: {
    recipe: [],
    offline: 'always',
    routes: { token: '/protocol/openid-connect/token' },
    wrongSecret: 'unauthorized_client',
  },
  dex: {
    recipe: [],
    offline: 'scope',
    revokes: false,
    hasOneTokenPerPerson: true,
    routes: { jwks: '/keys' },
    refusesUserInfoWith: 403,
  },
  authentik: { recipe: ['--oidc-name-claim=preferred_username'], offline: 'scope', claims: { email_verified: false } },
  entra: {
    recipe: ['--oidc-name-claim=oid', '--oidc-groups-claim=roles'],
    offline: 'scope',
    revokes: false,
    claims: { email_verified: undefined },
    userInfo: { groups: undefined, roles: undefined, oid: undefined },
    refusesUserInfoWith: 401,
  },
  google: {
    recipe: ['--oidc-auth-params=access_type=offline&prompt=consent'],
    offline: 'accessType',
    revokes: 'person',
  },
} as const satisfies Readonly<Record<string, ProviderMode>>;

export type ProviderName = keyof typeof providerModes;
