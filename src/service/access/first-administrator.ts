import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { readSecretFile } from '#service/read-secret.ts';
import type { Terminal } from '#service/terminal.ts';
import type { CredentialFile } from './credentials.ts';
import type { LineRoles } from './line-roles.ts';
import { repeatableHash } from './password-hash.ts';
import { checkPassword } from './password-prompt.ts';
import { watch } from './watched.ts';

export const firstAdministrator = 'admin';

/** A file that holds nothing but a password, as a password file with one administrator. */
export function watchAdminPassword(
  path: string,
  url: string,
  terminal: Pick<Terminal, 'warn'>,
): Result<CredentialFile, StartFailure> {
  const read = (): ReturnType<CredentialFile> => {
    const file = readSecretFile(path, 'admin-password-file');
    if (!file.ok) return file;
    const password = checkPassword(file.value);
    if (!password.ok)
      return err({
        ...password.error,
        next: 'The file of --admin-password-file holds only the password, on one line.',
      });
    const roles: LineRoles = new Map([[null, { role: 'administrator' }]]);
    return ok(new Map([[firstAdministrator, { roles, hash: repeatableHash(password.value, url) }]]));
  };
  return watch(
    { paths: [path], read, meanwhile: `Until it is corrected, "${firstAdministrator}" is not let in.` },
    terminal,
  );
}
