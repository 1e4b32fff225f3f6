import { isRecord } from '#lib/is-record.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Credentials } from './credentials.ts';

/** The credentials of a user in a JWT-based account. */
export interface UserKeys {
  readonly jwt: string | null;
  readonly seed: string | null;
}

/**
 * Both have fixed lengths: those of ML-DSA-87, -65, -44 and Ed25519 (nkeys 0.5.1). So matching needs neither the markers
 * of a credentials file nor its line breaks, which a single-line input drops.
 */
const jwtPattern = /eyJ[\w-]+\.[\w-]+\.(?:[\w-]{6170}|[\w-]{4412}|[\w-]{3227}|[\w-]{86})/;
const seedPattern = /SU(?:PQ[235])?[A-Z2-7]{56}/;

/** Of any role and algorithm. */
export const isSeed = (text: string) => /^S[A-Z](?:PQ[235W])?[A-Z2-7]{56}$/.test(text);

/** The client library signs only with Ed25519. */
export const isUnsupportedSeed = (seed: string) => /^SUPQ[235]/.test(seed);

/** Extracts the JWT and the seed from any surrounding text, such as a credentials file. */
export function userKeys(text: string): UserKeys {
  const [jwt = null] = jwtPattern.exec(text) ?? [];
  const [seed = null] = seedPattern.exec(jwt === null ? text : text.replace(jwt, ' ')) ?? [];
  return { jwt, seed };
}

/** A user JWT's claims. Unverified: only servers have the keys. */
export interface UserClaims {
  readonly user: string;
  /** The account's public key. */
  readonly account: string | null;
  /** Unix time in seconds; `null`: never. */
  readonly expires: number | null;
  /** Unix time in seconds. Omitted if the JWT is valid from the start. */
  readonly notBefore?: number;
  /** Unix time in seconds. */
  readonly issued?: number;
}

/** Returns `null` if the text is not a JWT. */
export function userClaims(jwt: string): UserClaims | null {
  const claims = bodyOf(jwt);
  if (claims === null) return null;
  const { name, sub, iss, exp, nbf, iat, nats } = claims;
  return {
    user: [name, sub].find(isText) ?? '',
    // A JWT issued by a signing key names the account separately.
    account: [isRecord(nats) ? nats['issuer_account'] : null, iss].find(isText) ?? null,
    expires: typeof exp === 'number' && exp > 0 ? exp : null,
    ...(typeof nbf === 'number' && { notBefore: nbf }),
    ...(typeof iat === 'number' && { issued: iat }),
  };
}

/** The public key that a JWT was issued for. */
export function userKeyOf(jwt: string): string | null {
  const key = bodyOf(jwt)?.['sub'];
  return isText(key) ? key : null;
}

function bodyOf(jwt: string): Readonly<Record<string, unknown>> | null {
  const [, body, signature] = jwt.split('.');
  if (body === undefined || signature === undefined) return null;
  try {
    const bytes = Uint8Array.fromBase64(body, { alphabet: 'base64url' });
    const claims: unknown = JSON.parse(new TextDecoder().decode(bytes));
    return isRecord(claims) ? claims : null;
  } catch {
    return null;
  }
}

/** `null` unless the credentials have a JWT. */
export function claimsOf(credentials: Credentials): UserClaims | null {
  if (credentials.kind === 'jwt') return userClaims(credentials.jwt);
  return credentials.kind === 'creds' ? userClaims(userKeys(credentials.text).jwt ?? '') : null;
}

export function isShortLived({ issued, expires }: UserClaims, limit: DurationMs): boolean {
  return issued !== undefined && expires !== null && (expires - issued) * 1000 < limit;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
