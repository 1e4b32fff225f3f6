import { AuthorizationResponseError, ResponseBodyError, WWWAuthenticateChallengeError } from 'openid-client';
import { errorCode } from '#service/state/files.ts';

export interface ProviderFault {
  /** The provider has said no to this person. Otherwise it has said nothing that can be used. */
  readonly isDenial: boolean;
  /** For the log. Holds no token. */
  readonly text: string;
}

/** Errors that are about the provider or about Conclave's registration there, and so end no session. */
const notAboutPerson: readonly string[] = [
  'invalid_client',
  'unauthorized_client',
  'server_error',
  'temporarily_unavailable',
];

const checkRegistration =
  'Check --oidc-client-id, the secret in --oidc-client-secret-file, and that the client is enabled.';
const checkClocks = 'Check the clocks of this machine and of the provider.';

const adviceByCode = new Map([
  ['invalid_client', checkRegistration],
  ['unauthorized_client', checkRegistration],
  ['invalid_scope', 'Allow the client its scopes at the provider, or name those that it may have in --oidc-scopes.'],
  ['access_denied', 'The person has declined, or is not assigned to this application at the provider.'],
]);

/** For a claim of the ID token that the library has rejected. */
const adviceByClaim = new Map([
  ['iss', 'Set --oidc-issuer to the issuer that the provider writes into its tokens.'],
  ['aud', 'Set --oidc-client-id to the ID that the provider writes into its tokens.'],
  ['exp', checkClocks],
  ['nbf', checkClocks],
]);

export function faultOfProvider(error: unknown): ProviderFault {
  if (error instanceof WWWAuthenticateChallengeError)
    return refusal(error.cause[0]?.parameters.error ?? 'invalid_client');
  if (error instanceof AuthorizationResponseError) return refusal(error.error);
  if (error instanceof ResponseBodyError && error.status !== 429) return refusal(error.error);
  const cause = innermost(error);
  const claim = /JWT "(\w+)"/.exec(cause)?.[1] ?? '';
  return { isDenial: false, text: sentences(`The cause is: ${cause}.`, adviceByClaim.get(claim)) };
}

/** UserInfo sees only the person's token. Some providers refuse an expired one with a bare status, Dex with 403. */
export function faultOfUserInfo(error: unknown): ProviderFault {
  const fault = faultOfProvider(error);
  const response = error instanceof Error && error.cause instanceof Response ? error.cause : null;
  const status = error instanceof WWWAuthenticateChallengeError ? error.status : response?.status;
  if (fault.isDenial || (status !== 401 && status !== 403)) return fault;
  return { isDenial: true, text: `The provider no longer accepts the access token (${status}).` };
}

/** Without its description, in which some providers quote the token. */
function refusal(code: string): ProviderFault {
  const text = sentences(`The provider says "${code.slice(0, 64)}".`, adviceByCode.get(code));
  return { isDenial: !notAboutPerson.includes(code), text };
}

function sentences(fault: string, advice: string | undefined): string {
  return advice === undefined ? fault : `${fault} ${advice}`;
}

function innermost(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  if (error.cause instanceof Response) return `${error.message} (${error.cause.status})`;
  // A syntax error quotes the response.
  const hasCause = error.cause instanceof Error && !(error.cause instanceof SyntaxError);
  return hasCause ? innermost(error.cause) : error.message || errorCode(error);
}
