import { isRecord } from '#lib/is-record.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { splitUserInfo, urlSecret, type Credentials, type SharedSecret } from './credentials.ts';
import { isUnsupportedSeed, userKeys } from './user-keys.ts';

/** Maximum length of the input, in characters. A credentials file has about a thousand. */
export const maxCredentialsLength = 64 * 1024;

/** Why a text or file yields no credentials. */
export type CredentialsFault =
  | { readonly kind: 'tooLong' }
  /** The file cannot be read: it is a folder, or no longer exists. */
  | { readonly kind: 'unreadable' }
  | { readonly kind: 'notUnicode' }
  /** Contains no credentials. */
  | { readonly kind: 'none' }
  /** Has the fields of a CLI context but is not valid JSON. */
  | { readonly kind: 'brokenContext' }
  /** A JWT without its seed. */
  | { readonly kind: 'noSeed' }
  | { readonly kind: 'unsupportedSeed' }
  /** A `nats` CLI context that refers to credentials stored elsewhere, which a browser cannot open. */
  | { readonly kind: 'elsewhere'; readonly place: string };

export type ParsedCredentials = Exclude<Credentials, { readonly kind: 'anonymous' }>;

/** Parses what the `nats` CLI accepts: a credentials file, a seed, or a context with embedded credentials. */
export function readCredentials(text: string): Result<ParsedCredentials, CredentialsFault> {
  if (text.length > maxCredentialsLength) return err({ kind: 'tooLong' });
  const context = parseCliContext(text);
  if (context !== null) return fromCliContext(context);
  const { jwt, seed } = userKeys(text);
  if (seed === null && /"(url|user|token|creds)"\s*:/.test(text)) return err({ kind: 'brokenContext' });
  if (seed === null) return err({ kind: jwt === null ? 'none' : 'noSeed' });
  if (isUnsupportedSeed(seed)) return err({ kind: 'unsupportedSeed' });
  return ok(jwt === null ? { kind: 'nkey', seed } : { kind: 'creds', text: `${jwt}\n${seed}` });
}

/** Returns `null` if the text is not JSON. */
export function parseCliContext(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text.trim());
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/**
 * The fields of a CLI context that each select a way to sign in. The first that is set counts, and a token is sent
 * beside it (jsm.go 0.5.1, `natscontext/context.go`, `NATSOptions`).
 */
export const signInFields = ['user', 'creds', 'nkey', 'user_jwt'] as const;
export type SignInField = (typeof signInFields)[number];

/** The credentials in a URL replace all others but a JWT (nats.go 1.55.0, `connectProto`). */
export const holdsJwt = (field: SignInField | undefined) => field === 'creds' || field === 'user_jwt';

function fromCliContext(context: Readonly<Record<string, unknown>>): Result<ParsedCredentials, CredentialsFault> {
  const field = (name: string) => {
    const value = context[name];
    return typeof value === 'string' ? value : '';
  };
  const chosen = signInFields.find((name) => field(name) !== '');
  const urls = field('url').split(',').map(splitUserInfo);
  const userInfo = urls.find((one) => one.userInfo !== '')?.userInfo;
  const inUrl = userInfo === undefined ? null : urlSecret(userInfo);
  if (inUrl !== null && !holdsJwt(chosen)) return ok(inUrl);
  const token = inUrl === null ? field('token') : '';
  const place = [chosen === 'user' ? field('password') : '', token, field('user_jwt'), field('user_seed')].find(
    (value) => externalReferencePattern.test(value),
  );
  if (place !== undefined) return err({ kind: 'elsewhere', place });
  const extra: SharedSecret | null = token === '' ? inUrl : { kind: 'token', token };
  if (chosen === undefined) return extra === null ? err({ kind: 'none' }) : ok(extra);
  const main = fromField(chosen, field);
  return main.ok && extra !== null ? ok({ ...main.value, extra }) : main;
}

function fromField(chosen: SignInField, field: (name: string) => string): Result<ParsedCredentials, CredentialsFault> {
  const value = field(chosen);
  if (chosen === 'user') return ok({ kind: 'password', user: value, password: field('password') });
  if (chosen === 'user_jwt') {
    const [jwt, seed] = [contentOf(value), contentOf(field('user_seed'))];
    return seed === '' ? ok({ kind: 'jwt', jwt }) : readCredentials(`${jwt}\n${seed}`);
  }
  const parsed = readCredentials(contentOf(value));
  const isPath = !parsed.ok && parsed.error.kind === 'none' && !value.startsWith('data:');
  return isPath ? err({ kind: 'elsewhere', place: value }) : parsed;
}

/** Values that the CLI resolves from an external source when it connects. */
export const externalReferencePattern = /^(env|file|nsc|op):\/\//i;

/** Decodes a value that may be embedded as `data:;base64,…`. */
export function contentOf(value: string): string {
  if (!value.startsWith('data:')) return value;
  try {
    return atob(value.slice(value.indexOf(',') + 1));
  } catch {
    return '';
  }
}
