import { isRecord } from '../../lib/is-record';
import { err, ok, type Result } from '../../lib/result';
import { isOutsideName, type NamedPerson } from '../access/roles-file';
import type { OidcSetup } from './oidc-setup';

export type ProviderClaims = Readonly<Record<string, unknown>>;
type ClaimNames = Pick<OidcSetup, 'nameClaim' | 'groupsClaim'>;

export function hasNameAndGroups(claims: ProviderClaims, { nameClaim, groupsClaim }: ClaimNames): boolean {
  return [nameClaim, groupsClaim].every((name) => claimAt(claims, name) !== undefined);
}

/** Fails with a sentence for the log. */
export function personInClaims(
  claims: ProviderClaims,
  { nameClaim, groupsClaim }: ClaimNames,
): Result<NamedPerson, string> {
  const name = claimAt(claims, nameClaim);
  if (typeof name !== 'string' || !isOutsideName(name))
    return err(
      `The claim "${nameClaim}" holds no name. For --oidc-name-claim, there are: ${Object.keys(claims).join(', ')}.`,
    );
  // Otherwise anyone could enter the address of an administrator. Some providers send the flag as text.
  const verified = claims['email_verified'];
  if (nameClaim === 'email' && (verified === false || verified === 'false'))
    return err(`The provider has not verified the address ${name}.`);
  const groups = [claimAt(claims, groupsClaim)].flat().filter((group) => typeof group === 'string');
  return ok({ name: name.normalize(), groups: groups.map((group) => group.normalize()) });
}

/** By its own name, which may be a URL, or by a path such as `realm_access.roles`. */
function claimAt(claims: ProviderClaims, name: string): unknown {
  return (
    claims[name] ?? name.split('.').reduce<unknown>((part, key) => (isRecord(part) ? part[key] : undefined), claims)
  );
}
