import { isRecord } from '../../../lib/is-record';
import { err, ok, type Result } from '../../../lib/result';
import type { Credentials } from './credentials';
import { userKeys } from './user-keys';

/** Characters of a text that is looked at: a credentials file has about a thousand. */
export const maxCredentialsLength = 64 * 1024;

/** Why there is no login in a text or a file. */
export type CredentialsFault =
  | { readonly kind: 'tooLong' }
  /** The disk does not give it: a folder, or gone. */
  | { readonly kind: 'unreadable' }
  /** Nothing that a user logs in with. */
  | { readonly kind: 'none' }
  /** It has the fields of a context, and is no JSON. */
  | { readonly kind: 'brokenContext' }
  /** A JWT without its seed. */
  | { readonly kind: 'noSeed' }
  /** A context of the `nats` tool that names the place of its credentials, which no page can open. */
  | { readonly kind: 'elsewhere'; readonly place: string };

export type ParsedCredentials = Exclude<Credentials, { readonly kind: 'anonymous' }>;

/** Everything that the `nats` tool logs in with: a credentials file, a seed, or a context with a login in it. */
export function readCredentials(text: string): Result<ParsedCredentials, CredentialsFault> {
  if (text.length > maxCredentialsLength) return err({ kind: 'tooLong' });
  const context = parseCliContext(text);
  if (context !== null) return fromCliContext(context);
  const { jwt, seed } = userKeys(text);
  if (seed === null && /"(url|user|token|creds)"\s*:/.test(text)) return err({ kind: 'brokenContext' });
  if (seed === null) return err({ kind: jwt === null ? 'none' : 'noSeed' });
  return ok(jwt === null ? { kind: 'nkey', seed } : { kind: 'creds', text: `${jwt}\n${seed}` });
}

/** `null`: it is no JSON. */
function parseCliContext(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text.trim());
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/** In the order of the tool (jsm.go 0.5.1, `natscontext/context.go`, `NATSOptions`). */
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
  if (user !== '') return ok({ kind: 'password', user, password });
  const file = field('creds') || field('nkey');
  if (file !== '') {
    const parsed = readCredentials(contentOf(file));
    const isPath = !parsed.ok && parsed.error.kind === 'none' && !file.startsWith('data:');
    return isPath ? err({ kind: 'elsewhere', place: file }) : parsed;
  }
  if (jwt !== '') {
    const seed = contentOf(field('user_seed'));
    return seed === '' ? ok({ kind: 'jwt', jwt: contentOf(jwt) }) : readCredentials(`${contentOf(jwt)}\n${seed}`);
  }
  return token === '' ? err({ kind: 'none' }) : ok({ kind: 'token', token });
}

/** Values that the tool fetches from somewhere when it logs in. */
const externalReferencePattern = /^(env|file|nsc|op):\/\//i;

/** Of a value that may hold its text as `data:;base64,…`. */
function contentOf(value: string): string {
  if (!value.startsWith('data:')) return value;
  try {
    return atob(value.slice(value.indexOf(',') + 1));
  } catch {
    return '';
  }
}
