import { isRecord } from '../../../lib/is-record';
import { err, ok, type Result } from '../../../lib/result';
import type { Credentials } from './credentials';
import { userKeys } from './user-keys';

/** Maximum length of the input, in characters. A credentials file has about a thousand. */
export const maxCredentialsLength = 64 * 1024;

/** Why a text or file yields no credentials. */
export type CredentialsFault =
  | { readonly kind: 'tooLong' }
  /** The file cannot be read: it is a folder, or no longer exists. */
  | { readonly kind: 'unreadable' }
  /** Contains no credentials. */
  | { readonly kind: 'none' }
  /** Has the fields of a CLI context but is not valid JSON. */
  | { readonly kind: 'brokenContext' }
  /** A JWT without its seed. */
  | { readonly kind: 'noSeed' }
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
 * The fields of a CLI context that each select a way to sign in. The first that is set counts (jsm.go 0.5.1,
 * `natscontext/context.go`, `NATSOptions`).
 */
export const signInFields = ['user', 'creds', 'nkey', 'user_jwt', 'token'] as const;

function fromCliContext(context: Readonly<Record<string, unknown>>): Result<ParsedCredentials, CredentialsFault> {
  const field = (name: string) => {
    const value = context[name];
    return typeof value === 'string' ? value : '';
  };
  const [user, password, token, jwt] = [field('user'), field('password'), field('token'), field('user_jwt')];
  const externalReference = [user === '' ? token : password, jwt, field('user_seed')].find((value) =>
    externalReferencePattern.test(value),
  );
  if (externalReference !== undefined) return err({ kind: 'elsewhere', place: externalReference });
  const chosen = signInFields.find((name) => field(name) !== '');
  if (chosen === 'user') return ok({ kind: 'password', user, password });
  if (chosen === 'creds' || chosen === 'nkey') {
    const file = field(chosen);
    const parsed = readCredentials(contentOf(file));
    const isPath = !parsed.ok && parsed.error.kind === 'none' && !file.startsWith('data:');
    return isPath ? err({ kind: 'elsewhere', place: file }) : parsed;
  }
  if (chosen === 'user_jwt') {
    const seed = contentOf(field('user_seed'));
    return seed === '' ? ok({ kind: 'jwt', jwt: contentOf(jwt) }) : readCredentials(`${contentOf(jwt)}\n${seed}`);
  }
  return token === '' ? err({ kind: 'none' }) : ok({ kind: 'token', token });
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
