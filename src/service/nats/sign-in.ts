import type { Credentials, SharedSecret } from '#domain/session/access/credentials.ts';
import {
  contentOf,
  externalReferencePattern,
  readCredentials,
  signInFields,
  type SignInField,
} from '#domain/session/access/read-credentials.ts';
import { userKeys } from '#domain/session/access/user-keys.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';
import type { ContextFields } from './contexts.ts';
import type { TargetSettings } from './settings.ts';
import { expandPath, readSmallFile } from './small-file.ts';

interface Secret {
  readonly text: string;
  /** Where it is from, as the start of a sentence. */
  readonly origin: string;
}

/** Reads the credentials that the settings contain or refer to. */
export function readSignIn(
  { fields, besideJwt }: TargetSettings,
  env: NodeJS.ProcessEnv,
): Result<Credentials, StartFailure> {
  const token = fields.token === '' ? ok(null) : literal(fields.token, 'token', env);
  if (!token.ok) return token;
  const extra: SharedSecret | null = token.value === null ? besideJwt : { kind: 'token', token: token.value.text };
  const chosen = signInFields.find((name) => fields[name] !== '');
  if (chosen === undefined) return ok(extra ?? { kind: 'anonymous' });
  const main = fromField(chosen, fields, env);
  return main.ok && extra !== null ? ok({ ...main.value, extra }) : main;
}

export const unsupportedSeed = (origin: string): StartFailure => ({
  problem: `${origin} contains an ML-DSA seed, and Conclave signs only with Ed25519 keys.`,
  next: 'Use a user with an Ed25519 key. Its account may keep an ML-DSA key.',
});

function fromField(
  chosen: SignInField,
  fields: ContextFields,
  env: NodeJS.ProcessEnv,
): Result<Credentials, StartFailure> {
  switch (chosen) {
    case 'user': {
      const password = literal(fields.password, 'password', env);
      return password.ok ? ok({ kind: 'password', user: fields.user, password: password.value.text }) : password;
    }
    case 'creds':
      return keysIn(fromFile(fields.creds, 'credentials', env));
    case 'nkey':
      return keysIn(fromFile(fields.nkey, 'nkey', env));
    case 'user_jwt':
      return jwtAndSeed(fields, env);
  }
}

function jwtAndSeed(fields: ContextFields, env: NodeJS.ProcessEnv): Result<Credentials, StartFailure> {
  const read = (value: string, what: string) => (hasKey(value) ? literal : fromFile)(value, what, env);
  const jwt = read(fields.user_jwt, 'user JWT');
  if (!jwt.ok) return jwt;
  const found = userKeys(jwt.value.text).jwt;
  if (found === null)
    return err({ problem: `${jwt.value.origin} contains no JWT.`, next: 'Use a credentials file instead.' });
  if (fields.user_seed === '') return ok({ kind: 'jwt', jwt: found });
  const seed = read(fields.user_seed, 'user seed');
  return seed.ok ? keysIn(ok({ ...seed.value, text: `${found}\n${seed.value.text}` })) : seed;
}

function keysIn(secret: Result<Secret, StartFailure>): Result<Credentials, StartFailure> {
  if (!secret.ok) return secret;
  const keys = readCredentials(secret.value.text);
  if (keys.ok) return keys;
  if (keys.error.kind === 'unsupportedSeed') return err(unsupportedSeed(secret.value.origin));
  const lacks = keys.error.kind === 'noSeed' ? 'user seed' : 'credentials of a NATS user';
  return err({
    problem: `${secret.value.origin} contains no ${lacks}.`,
    next: 'Use the whole file as "nsc generate creds" or "nk -gen user" wrote it. The seed of a user starts with SU.',
  });
}

const hasKey = (value: string) => /eyJ[\w-]+\.[\w-]+\.|S[A-Z2-7]{57}/.test(value);
const isReference = (value: string) => externalReferencePattern.test(value) || /^data:[^,]*;base64,/.test(value);

/** A field that holds the secret itself, unless it is a reference. */
function literal(value: string, what: string, env: NodeJS.ProcessEnv): Result<Secret, StartFailure> {
  return isReference(value) ? follow(value, what, env) : ok({ text: value, origin: `The ${what}` });
}

/** A field that holds a path, unless it is a reference. */
function fromFile(value: string, what: string, env: NodeJS.ProcessEnv): Result<Secret, StartFailure> {
  if (isReference(value)) return follow(value, what, env);
  if (!hasKey(value) && !value.startsWith('data:')) return follow(`file://${value}`, what, env);
  return err({
    problem: `The ${what} setting contains a key instead of the path of a file.`,
    next: 'Save the key in a file that only you can read, and name that file.',
  });
}

function follow(reference: string, what: string, env: NodeJS.ProcessEnv): Result<Secret, StartFailure> {
  const scheme = reference.slice(0, reference.indexOf(':')).toLowerCase();
  if (scheme === 'data')
    return filled(unicodeText(Buffer.from(contentOf(reference), 'latin1')), `The embedded ${what} value`);
  if (scheme === 'env') {
    const name = reference.slice('env://'.length);
    const value = env[name];
    if (value) return filled(value, `The variable ${name}`);
    return err({ problem: `The variable ${name} is not set.`, next: `Set it to the ${what}, as the context expects.` });
  }
  if (scheme !== 'file') {
    return err({
      problem: `The ${what} setting refers to ${scheme}://, and Conclave does not run other programs.`,
      next: `Get the ${what} with ${scheme} yourself, and refer to a file (file://PATH) or a variable (env://NAME).`,
    });
  }
  const path = expandPath(reference, env);
  const file = readSmallFile(path, `${what} file`);
  return file.ok ? filled(unicodeText(file.value), `The ${what} file ${path}`) : file;
}

/** Editors and `echo` add a line break. Spaces may be part of a password. */
function filled(content: string | null, origin: string): Result<Secret, StartFailure> {
  if (content === null) return err(notUnicode(origin));
  const text = content.replace(/[\r\n]+$/, '');
  return text === '' ? err({ problem: `${origin} is empty.`, next: 'Put the secret into it.' }) : ok({ text, origin });
}
