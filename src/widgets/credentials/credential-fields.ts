import { splitUserInfo, urlSecret, type Credentials } from '#domain/session/access/credentials.ts';
import { readCredentials } from '#domain/session/access/read-credentials.ts';

export type CredentialKind = Credentials['kind'];

export const credentialKinds = [
  'password',
  'creds',
  'nkey',
  'jwt',
  'token',
  'anonymous',
] as const satisfies readonly CredentialKind[];

/** The input for all kinds of credentials, so that switching the kind loses nothing. */
export interface CredentialFields {
  readonly kind: CredentialKind;
  readonly user: string;
  readonly password: string;
  readonly token: string;
  readonly seed: string;
  readonly creds: string;
  readonly jwt: string;
}

export const emptyCredentialFields: CredentialFields = {
  kind: 'password',
  user: '',
  password: '',
  token: '',
  seed: '',
  creds: '',
  jwt: '',
};

/**
 * Moves credentials embedded in URLs, as other clients accept them, out of the visible text and into the masked fields.
 * A name without a password is a token.
 */
export function extractUrlCredentials(addresses: string): {
  readonly addresses: string;
  readonly login: Partial<CredentialFields>;
} {
  let login: Partial<CredentialFields> = {};
  // A password may contain anything but white space, so a comma ends an address only before the next scheme.
  const rest = addresses.replace(/[^\s,](?:(?!,\w+:\/\/)\S)*/gu, (address) => {
    const { url, userInfo } = splitUserInfo(address);
    if (userInfo === '') return address;
    login = urlSecret(userInfo);
    return url;
  });
  return { addresses: rest, login };
}

/** Returns `null` while a required field is empty. Passwords are not trimmed. */
export function credentialsOf(fields: CredentialFields): Credentials | null {
  const { kind, user, password } = fields;
  switch (kind) {
    case 'anonymous':
      return { kind };
    case 'password':
      return user === '' ? null : { kind, user, password };
    case 'token':
      return fields.token === '' ? null : { kind, token: fields.token };
    case 'nkey':
      return fields.seed.trim() === '' ? null : { kind, seed: fields.seed.trim() };
    case 'creds': {
      const read = readCredentials(fields.creds);
      return read.ok ? read.value : null;
    }
    case 'jwt':
      return fields.jwt.trim() === '' ? null : { kind, jwt: fields.jwt.trim() };
  }
}
