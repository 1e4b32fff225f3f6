import type { Authenticator } from 'nats.ws';
import type * as Nats from './nats-library.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { partsOf, type Credentials } from '#domain/session/access/credentials.ts';
import { isUnsupportedSeed, userClaims, userKeys } from '#domain/session/access/user-keys.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { LinkProblem } from './transport.ts';

/** Credentials that were found to be well-formed. */
export interface PreparedCredentials {
  readonly authenticators: readonly Authenticator[];
  /** When the JWT expires, according to its own claims. */
  readonly expires: LocalMs | null;
  /** Strings that must not appear in any text. */
  readonly secrets: readonly string[];
}

/**
 * Prepares credentials and tests them on a dummy challenge, because the client library treats malformed ones as a
 * server that is not responding.
 */
export function prepareCredentials(nats: typeof Nats, data: Credentials): Result<PreparedCredentials, LinkProblem> {
  if (data.kind === 'nkey' && isUnsupportedSeed(data.seed.trim()))
    return err({ code: 'badCredentials', cause: 'unsupportedSeed', url: null, detail: null });
  try {
    const parts = partsOf(data);
    const authenticators = parts.flatMap((part) => authenticatorOf(nats, part) ?? []);
    for (const authenticator of authenticators) authenticator('challenge');
    const jwt = jwtOf(data);
    return ok({ authenticators, expires: jwt === null ? null : expiryOf(jwt), secrets: parts.flatMap(secretsOf) });
  } catch {
    // The thrown error may quote the seed.
    return err({ code: 'badCredentials', url: null, detail: null });
  }
}

function authenticatorOf(nats: typeof Nats, data: Credentials): Authenticator | null {
  const encoder = new TextEncoder();
  switch (data.kind) {
    case 'anonymous':
      return null;
    case 'password':
      return nats.usernamePasswordAuthenticator(data.user, data.password);
    case 'token':
      return nats.tokenAuthenticator(data.token);
    case 'nkey':
      return nats.nkeyAuthenticator(encoder.encode(data.seed.trim()));
    case 'creds': {
      const { jwt, seed } = userKeys(data.text);
      if (jwt === null || seed === null) throw new Error('no credentials');
      return nats.jwtAuthenticator(jwt, encoder.encode(seed));
    }
    case 'jwt':
      return nats.jwtAuthenticator(data.jwt.trim());
  }
}

function jwtOf(data: Credentials): string | null {
  if (data.kind === 'jwt') return data.jwt.trim();
  return data.kind === 'creds' ? userKeys(data.text).jwt : null;
}

/** Throws if the text is not a JWT. */
function expiryOf(jwt: string): LocalMs | null {
  const claims = userClaims(jwt);
  if (claims === null) throw new Error('not a JWT');
  return claims.expires === null ? null : localMs(claims.expires * 1000);
}

function secretsOf(data: Credentials): readonly string[] {
  switch (data.kind) {
    case 'anonymous':
      return [];
    case 'password':
      return [data.password];
    case 'token':
      return [data.token];
    case 'nkey':
      return [data.seed.trim()];
    case 'creds': {
      const { jwt, seed } = userKeys(data.text);
      return [jwt ?? '', seed ?? ''];
    }
    case 'jwt':
      return [data.jwt.trim()];
  }
}
