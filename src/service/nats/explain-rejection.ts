import { partsOf, type Credentials } from '#domain/session/access/credentials.ts';
import type { StartFailure } from '#service/failure.ts';
import { thisClock } from './validity.ts';

const signInFlags = '--creds FILE, --nkey FILE, --user NAME with --password-file FILE, or --token-file FILE';

/** Servers do not say why they reject credentials, so this goes by what was sent. */
export function explainRejection(url: string, credentials: Credentials): StartFailure {
  const { problem, next } = rejected(url, credentials);
  const parts = partsOf(credentials);
  const extras = parts.slice(1).map(({ kind }) => `A ${kind} was sent too: check it, and the log of any auth callout.`);
  return { problem, next: [...parts.flatMap(whiteSpaceHints), next, ...extras, calloutHint].join(' ') };
}

/**
 * A server whose callout does not respond sends the same error as for wrong credentials.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/auth_callout.go#L621
 */
const calloutHint =
  'If the servers use an auth callout, it may be down. Users that are listed in its auth_users sign in without it.';

function whiteSpaceHints(part: Credentials): readonly string[] {
  if (part.kind !== 'password' && part.kind !== 'token') return [];
  if (!/^\s|\s$|[\r\n]/.test(part.kind === 'token' ? part.token : part.password)) return [];
  return [`The ${part.kind} has white space at one end or a second line, which was sent as part of it.`];
}

function rejected(url: string, credentials: Credentials): StartFailure {
  const allowed = 'that allowed_connection_types of the user permits this kind of connection';
  switch (credentials.kind) {
    case 'anonymous':
      return { problem: `${url} requires credentials.`, next: `Sign in with ${signInFlags}.` };
    case 'password':
      return { problem: `${url} rejected the user or the password.`, next: `Check both, and ${allowed}.` };
    case 'token':
      return {
        problem: `${url} rejected the token.`,
        next: 'Check it. As in the nats CLI, a user without a password in NATS_USER or in a URL is sent as a token.',
      };
    case 'nkey':
      return {
        problem: `${url} rejected the nkey.`,
        next: `Check that the configuration of the server lists its public key, and ${allowed}.`,
      };
    case 'creds':
    case 'jwt':
      return {
        problem: `${url} rejected the credentials.`,
        next: `Check that they belong to this cluster's operator, that the account was pushed and the user is not revoked, and that the server's clock is right. ${thisClock()}`,
      };
  }
}
