import { isRecord } from '#lib/is-record.ts';
import { hasGroupLines, hasLineFor, type NamedPerson } from '#service/access/roles-file.ts';
import { claimAt, type ClaimNames, type ProviderClaims } from './claims.ts';
import type { OidcSetup } from './oidc-setup.ts';

const maxGroupsNamed = 20;

/** What the administrator should know about a sign-in that the provider has accepted, as lines for the log. */
export function doubtsAbout(
  claims: ProviderClaims,
  person: NamedPerson,
  setup: ClaimNames & Pick<OidcSetup, 'roles'>,
): readonly string[] {
  const file = setup.roles();
  if (!file.ok) return [];
  const lacksGroups = claimAt(claims, setup.groupsClaim) === undefined;
  if (lacksGroups && hasGroupLines(file.value)) return [missingGroups(claims, person, setup)];
  return hasLineFor(person, file.value) ? [] : [missingLine(person, setup)];
}

function missingGroups(claims: ProviderClaims, { name }: NamedPerson, { groupsClaim }: ClaimNames): string {
  const lack = `The identity provider sent no claim "${groupsClaim}" for ${name}, so no line of a group in the roles file applies.`;
  const references = claims['_claim_names'];
  return isRecord(references) && groupsClaim in references
    ? `${lack} It sent only a reference to it in "_claim_names", as Entra ID does for more than 200 groups. Have it send only the groups that are assigned to the application, or use app roles with --oidc-groups-claim roles.`
    : `${lack} If this person is in a group, have the provider send the claim, or set --oidc-groups-claim to one of these: ${Object.keys(claims).join(', ')}.`;
}

function missingLine({ name, groups }: NamedPerson, { nameClaim, groupsClaim }: ClaimNames): string {
  const named = [...groups.slice(0, maxGroupsNamed), ...(groups.length > maxGroupsNamed ? ['and more'] : [])];
  return `No line of the roles file is for ${name} (the claim "${nameClaim}") or for a group in the claim "${groupsClaim}": ${named.join(', ') || 'none'}. Add a line that spells the name or a group exactly so.`;
}
