import { randomBytes } from 'node:crypto';
import type { Person } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';
import type { Place } from '#service/http/place.ts';
import type { Decision } from './admission.ts';
import type { Entries, EntryFormat } from './entry-file.ts';
import { isName, type Grant, type StampedGrant } from './grant.ts';
import { readLineRoles, rightsIn, unknownLabels, type LineRoles } from './line-roles.ts';
import { passwordHashPattern } from './password-hash.ts';
import { noRole, unreadable, withdrawn } from './refusals.ts';
import { digest } from './secrets.ts';
import type { Watched } from './watched.ts';

/** A line `name:role:hash` of the password file or the tokens file. */
export interface Credential {
  readonly roles: LineRoles;
  readonly hash: string;
}

export type CredentialFile = Watched<Entries<Credential>>;

/** Tells the service's tokens from those that a proxy adds, and lets secret scanners find them. */
export const tokenPrefix = 'conclave_';

export const passwordFile = credentialFormat('password file', passwordHashPattern, 'user');
export const tokensFile = credentialFormat('tokens file', /^\$sha256\$[\da-f]{64}$/, 'token');

export function newToken(): string {
  return `${tokenPrefix}${randomBytes(32).toString('base64url')}`;
}

/** A token is random, so a fast hash protects it. */
export function hashToken(token: string): string {
  return `$sha256$${digest(token)}`;
}

export function grantOf(by: 'password' | 'token', name: string, { hash }: Credential): Grant {
  return { by, name, stamp: digest(hash) };
}

/** `null`: the line that the person signed in by is gone, or has another password or token. */
export function credentialOf({ name, stamp }: StampedGrant, entries: Entries<Credential>): Credential | null {
  const credential = entries.get(name);
  return credential !== undefined && digest(credential.hash) === stamp ? credential : null;
}

/** Whom a grant of this kind lets in, according to the file as it is now. */
export function holderOf(
  grant: Grant,
  by: 'password' | 'token',
  credentials: CredentialFile,
  { cluster }: Place,
): Decision<Person> {
  if (grant.by !== by) return null;
  const file = credentials();
  if (!file.ok) return err(unreadable);
  const credential = credentialOf(grant, file.value);
  if (credential === null) return err({ ...withdrawn, person: grant.name });
  const rights = rightsIn(credential.roles, cluster.labelInRoles);
  return rights === undefined ? err(noRole(grant.name)) : ok({ name: grant.name, ...rights });
}

function credentialFormat(what: string, hashPattern: RegExp, command: string): EntryFormat<Credential> {
  return {
    what,
    advice: `Correct or remove that line. "conclave ${command} add" writes lines as NAME:ROLE:HASH or NAME:ROLE@ACCOUNT:HASH.`,
    readLine(line) {
      if (/:\s*(\$(2[abxy]?|apr1|[156y])\$|\{SHA\})/.test(line))
        return err('has a hash from htpasswd or crypt, such as bcrypt, which Conclave cannot check');
      const [name = '', word = '', hash, ...rest] = line.split(':').map((field) => field.trim());
      if (hash === undefined || rest.length > 0) return err('is not of the form NAME:ROLE:HASH');
      if (!isName(name)) return err('has no valid name');
      const roles = readLineRoles(word);
      if (!roles.ok) return roles;
      if (hashPattern.test(hash)) return ok([name.normalize(), { roles: roles.value, hash }]);
      if (/^\$(scrypt|sha256)\$/.test(hash)) return err('has a hash that is damaged or from another kind of file');
      return err('has no hash. It may hold the secret itself, which should then be changed');
    },
    doubtsIn: ({ entries, places }, labels) =>
      [...entries].flatMap(([name, { roles }]) =>
        unknownLabels(roles, labels).map((text) => ({ at: places.get(name) ?? 0, text })),
      ),
  };
}
