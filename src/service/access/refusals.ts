import { roleNeededFor, type Operation } from '#contract/contract.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { signInHeaders, type SignInRefusal } from '#domain/session/access/sign-in.ts';
import type { HttpRefusal } from './admission.ts';

export const notSignedIn: HttpRefusal = { status: 401, text: 'This browser is not signed in.' };

export const withdrawn = refusal(401, 'withdrawn', 'The password or token of this sign-in was changed or removed.');

/** Anyone can get this response, so only the service's output says what is wrong with the file. */
export const unreadable = refusal(
  503,
  'unreadable',
  'The service cannot read the file that says who is let in. Its output says why.',
);

export const badIdentity = refusal(400, 'badIdentity', "The proxy's identity header is repeated or holds no name.");

export const providerRefusals = {
  providerDown: refusal(503, 'providerDown', 'The identity provider cannot be used. The log says why.'),
  providerRefused: refusal(401, 'providerRefused', 'The sign-in at the identity provider did not succeed.'),
  providerEnded: refusal(401, 'providerEnded', 'The identity provider has ended this sign-in.'),
} as const;

export function noRole(name: string): HttpRefusal {
  const { headers, ...rest } = refusal(403, 'noRole', 'You have no role in this cluster.');
  return { ...rest, person: name, headers: { ...headers, [signInHeaders.name]: encodeURIComponent(name) } };
}

function refusal(status: number, reason: SignInRefusal, text: string): HttpRefusal {
  return { status, text, headers: { [signInHeaders.reason]: reason } };
}

export const noTenants: HttpRefusal = {
  status: 403,
  text: 'This cluster cannot have tenants: its "accountPrefix" lacks {account}, so it leads all accounts to the same API.',
};

export function forbidden(person: Person, operation: Operation): string {
  const role = roleNeededFor(operation, person);
  return role === null ? 'This is not available within your account or scopes.' : `This needs the role ${role}.`;
}
