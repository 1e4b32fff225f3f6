import { isRecord } from '../../../lib/is-record';

/** What a user of an account with a JWT logs in with. */
export interface UserKeys {
  readonly jwt: string | null;
  readonly seed: string | null;
}

/**
 * Both end where their length says: a signature has 64 bytes, a seed 36. So neither the markers of a credentials file are
 * needed nor its line ends, which a field of one line drops.
 */
const jwtPattern = /eyJ[\w-]+\.[\w-]+\.[\w-]{86}/;
const seedPattern = /SU[A-Z2-7]{56}/;

/** The JWT and the seed in a text, such as a credentials file, with whatever stands around them. */
export function userKeys(text: string): UserKeys {
  const [jwt = null] = jwtPattern.exec(text) ?? [];
  const [seed = null] = seedPattern.exec(jwt === null ? text : text.replace(jwt, ' ')) ?? [];
  return { jwt, seed };
}

/** What a JWT says of its user. Not proven by anything: only servers know the keys. */
export interface UserClaims {
  readonly user: string;
  /** The public key of the account. */
  readonly account: string | null;
  /** Seconds since 1970; `null`: never. */
  readonly expires: number | null;
}

/** `null`: it is no JWT. */
export function userClaims(jwt: string): UserClaims | null {
  const [, body, signature] = jwt.split('.');
  if (body === undefined || signature === undefined) return null;
  try {
    const binary = atob(body.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    const claims: unknown = JSON.parse(new TextDecoder().decode(bytes));
    if (!isRecord(claims)) return null;
    const { name, sub, iss, exp, nats } = claims;
    return {
      user: [name, sub].find(isText) ?? '',
      // A key that only signs for an account names it.
      account: [isRecord(nats) ? nats['issuer_account'] : null, iss].find(isText) ?? null,
      expires: typeof exp === 'number' && exp > 0 ? exp : null,
    };
  } catch {
    return null;
  }
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
