import { AuthorizationResponseError, ResponseBodyError, WWWAuthenticateChallengeError } from 'openid-client';
import { errorCode } from '../state/files';

export interface ProviderFault {
  /** The provider has said no to this person. Otherwise it has said nothing that can be used. */
  readonly isDenial: boolean;
  /** For the log. Holds no token. */
  readonly text: string;
}

/** Errors that are about the provider or about Conclave's registration there, and so end no session. */
const notAboutPerson: readonly string[] = ['invalid_client', 'server_error', 'temporarily_unavailable'];

export function faultOfProvider(error: unknown): ProviderFault {
  if (error instanceof WWWAuthenticateChallengeError)
    return refusal(error.cause[0]?.parameters.error ?? 'invalid_client');
  if (error instanceof AuthorizationResponseError) return refusal(error.error);
  if (error instanceof ResponseBodyError && error.status !== 429) return refusal(error.error);
  return { isDenial: false, text: `The cause is: ${innermost(error)}.` };
}

/** Without its description, in which some providers quote the token. */
function refusal(code: string): ProviderFault {
  return { isDenial: !notAboutPerson.includes(code), text: `The provider says "${code.slice(0, 64)}".` };
}

function innermost(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  if (error.cause instanceof Response) return `${error.message} (${error.cause.status})`;
  // A syntax error quotes the response.
  const hasCause = error.cause instanceof Error && !(error.cause instanceof SyntaxError);
  return hasCause ? innermost(error.cause) : error.message || errorCode(error);
}
