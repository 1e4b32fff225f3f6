import { err, ok, type Result } from '#lib/result.ts';
import { admitWhile, type HttpRefusal, type WayIn } from './admission.ts';
import type { BrowserSessions } from './browser-sessions.ts';
import { grantOf, hashToken, holderOf, tokenPrefix, type CredentialFile } from './credentials.ts';
import type { Grant } from './grant.ts';
import { unreadable } from './refusals.ts';
import { bearerOf } from './secrets.ts';

const unknownToken: HttpRefusal = { status: 401, text: 'This token is unknown or has been removed.' };

/** Lets in a browser that has sent a token of the tokens file. */
export function tokenWay(sessions: BrowserSessions, tokens: CredentialFile): WayIn {
  return {
    methods: ['token'],
    admit: (request, place) => sessions.admit(request, (grant) => holderOf(grant, 'token', tokens, place)),

    async signIn(proof, request) {
      if (proof.kind !== 'token') return null;
      const grant = grantFor(proof.token.trim(), tokens);
      return grant.ok ? ok(await sessions.start(request, grant.value)) : grant;
    },
  };
}

/** Lets in each request that carries such a token as `Authorization: Bearer`. */
export function bearerWay(tokens: CredentialFile): WayIn {
  return {
    admitsPrograms: true,
    async admit(request, place) {
      const token = bearerOf(request);
      if (token?.startsWith(tokenPrefix) !== true) return null;
      const grant = grantFor(token, tokens);
      return grant.ok ? admitWhile(token, () => holderOf(grant.value, 'token', tokens, place)) : grant;
    },
  };
}

/** Tokens cannot be guessed, so attempts are not throttled. Hashes are compared, so the time taken tells nothing. */
function grantFor(token: string, tokens: CredentialFile): Result<Grant, HttpRefusal> {
  const file = tokens();
  if (!file.ok) return err(unreadable);
  const hash = hashToken(token);
  const found = [...file.value].find(([, credential]) => credential.hash === hash);
  return found === undefined ? err(unknownToken) : ok(grantOf('token', ...found));
}
