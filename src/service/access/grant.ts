import { userInfo } from 'node:os';
import * as v from 'valibot';
import { accountId } from '#domain/base/ids.ts';
import { roles } from '#domain/session/access/roles.ts';
import { parseJson } from '#service/state/json-file.ts';

const grantSchema = v.variant('by', [
  v.object({ by: v.literal('address'), name: v.string(), role: v.picklist(roles) }),
  // A kind of its own, which a version without tenants refuses. It would ignore a further field.
  v.object({
    by: v.literal('tenantAddress'),
    name: v.string(),
    role: v.picklist(roles),
    account: v.pipe(v.string(), v.transform(accountId)),
  }),
  // The role is the file's, at each request. `stamp` changes with the password or token, and is emptied for good then.
  v.object({ by: v.picklist(['password', 'token']), name: v.string(), stamp: v.string() }),
  // What the provider has said since is enclosed with the secret.
  v.object({ by: v.literal('oidc'), name: v.string(), subject: v.string() }),
]);

/** Whom a code or a cookie lets in, and how they proved it. */
export type Grant = v.InferOutput<typeof grantSchema>;
export type StampedGrant = Extract<Grant, { readonly stamp: string }>;

/** `null` if the note is damaged. Secrets from before there were roles have none, and are an administrator's. */
export function readGrant(note: string): Grant | null {
  return note === '' ? ownerGrant() : parseJson(note, grantSchema);
}

/** For whoever runs this process. */
export function ownerGrant(): Grant & { readonly by: 'address' } {
  return { by: 'address', name: ownerName(), role: 'administrator' };
}

/** Names appear in the audit log and in files with one `name:role` a line. */
export function isName(name: string): boolean {
  return /^[^\p{C}\s:#](?:[^\p{C}:]{0,126}[^\p{C}\s:])?$/u.test(name);
}

export const nameRule = 'A name has up to 128 characters, no ":" or control characters, and does not start with "#".';

function ownerName(): string {
  try {
    return userInfo().username;
  } catch {
    // Containers often run with a user ID that has no name.
    return `uid ${String(process.getuid?.() ?? 'unknown')}`;
  }
}
