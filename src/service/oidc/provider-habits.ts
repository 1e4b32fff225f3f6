import type { ServerMetadata } from 'openid-client';

/** Where a provider departs from what the others do. No provider declares this, so it is told by its endpoints. */
export interface ProviderHabits {
  /** Keycloak gives refresh tokens anyway. The scope `offline_access` would make them outlive a logout there. */
  readonly hasOfflineTokens: boolean;
  /** Dex deletes a person's refresh token when they sign in again, in whichever browser. */
  readonly hasOneTokenPerPerson: boolean;
}

export function habitsOf({ issuer, token_endpoint: token, jwks_uri: keys }: ServerMetadata): ProviderHabits {
  const base = issuer.replace(/\/$/, '');
  return {
    hasOfflineTokens: token?.endsWith('/protocol/openid-connect/token') === true,
    hasOneTokenPerPerson: token === `${base}/token` && keys === `${base}/keys`,
  };
}
