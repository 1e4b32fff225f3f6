import { isRecord } from '#lib/is-record.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isOutsideName, type NamedPerson } from '#service/access/roles-file.ts';
import { manualFile } from '#service/manual.ts';
import type { OidcSetup } from './oidc-setup.ts';

export type ProviderClaims = Readonly<Record<string, unknown>>;
export type ClaimNames = Pick<OidcSetup, 'nameClaim' | 'groupsClaim' | 'needsVerifiedAddress'>;

/** The needed claims of an ID token, if the UserInfo endpoint does not repeat them. */
export interface KeptClaims {
  readonly claims: ProviderClaims;
  /** When that token expires (ms since 1970). */
  readonly expiresAt: number;
}

function neededClaims({ nameClaim, groupsClaim, needsVerifiedAddress }: ClaimNames): readonly string[] {
  return needsVerifiedAddress ? [nameClaim, groupsClaim, 'email_verified'] : [nameClaim, groupsClaim];
}

export function hasAllClaims(claims: ProviderClaims, names: ClaimNames): boolean {
  return neededClaims(names).every((name) => claimAt(claims, name) !== undefined);
}

/** UserInfo is the later word. An ID token vouches only for its own address. */
export function combineClaims(idToken: ProviderClaims, userInfo: ProviderClaims): ProviderClaims {
  const claims = { ...idToken, ...userInfo };
  return claims['email'] === idToken['email'] ? claims : { ...claims, email_verified: userInfo['email_verified'] };
}

/**
 * What a session must remember, because a refresh need not bring a new ID token. A claim that UserInfo has sent is not
 * kept, so that its absence there later means that it is gone.
 */
export function claimsToKeep(
  idToken: KeptClaims | null,
  userInfo: ProviderClaims,
  names: ClaimNames,
): KeptClaims | null {
  if (idToken === null) return null;
  const kept = neededClaims(names)
    .map((name) => [name, claimAt(idToken.claims, name)] as const)
    .filter(([name, value]) => value !== undefined && claimAt(userInfo, name) === undefined);
  if (kept.length === 0) return null;
  const claims = Object.fromEntries(kept);
  const vouchedFor = 'email_verified' in claims ? { email: idToken.claims['email'] } : {};
  return { claims: { ...claims, ...vouchedFor }, expiresAt: idToken.expiresAt };
}

/** Fails with sentences for the log. */
export function personInClaims(
  claims: ProviderClaims,
  { nameClaim, groupsClaim, needsVerifiedAddress }: ClaimNames,
): Result<NamedPerson, string> {
  const name = claimAt(claims, nameClaim);
  if (typeof name !== 'string' || !isOutsideName(name))
    return err(
      `The claim "${nameClaim}" holds no name. For --oidc-name-claim, there are: ${Object.keys(claims).join(', ')}.`,
    );
  // Otherwise anyone could enter the address of an administrator. Some providers send the flag as text.
  const verified = claims['email_verified'];
  if (nameClaim === 'email' && (verified === false || verified === 'false'))
    return err(`The provider has not verified the address ${name}. ${unverifiedAdvice}`);
  if (needsVerifiedAddress && verified !== true && verified !== 'true')
    return err(`The provider does not say that it has verified the address ${name}. ${uncheckedAdvice}`);
  const groups = [claimAt(claims, groupsClaim)].flat().filter((group) => typeof group === 'string');
  return ok({ name: name.normalize(), groups: groups.map((group) => group.normalize()) });
}

const unverifiedAdvice = `Its claim "email_verified" is false. Mark the address as verified at the provider, or set --oidc-name-claim to a claim that people cannot choose, such as sub. authentik sends false for everyone until its scope mapping for "email" is changed. See ${manualFile('singleSignOn')}`;

const uncheckedAdvice =
  'It sends no claim "email_verified". Set --oidc-name-claim to a claim that people cannot choose: oid at Entra ID, otherwise sub. If nobody can choose their address there, give --oidc-name-claim email.';

/** By its own name, which may be a URL, or by a path such as `realm_access.roles`. */
export function claimAt(claims: ProviderClaims, name: string): unknown {
  return (
    claims[name] ?? name.split('.').reduce<unknown>((part, key) => (isRecord(part) ? part[key] : undefined), claims)
  );
}
