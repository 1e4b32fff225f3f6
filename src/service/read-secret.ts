import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import type { ServiceFlags } from './command-line.ts';
import { notUnicode, type StartFailure } from './failure.ts';
import { readSmallFile } from './nats/small-file.ts';

export function readSecret(
  flags: ServiceFlags,
  flag: 'webhook-file' | 'webhook-auth-file' | 'token-file' | 'oidc-client-secret-file',
  variable?: string,
): Result<string | null, StartFailure> {
  const path = flags[flag];
  return path === undefined ? ok(variable?.trim() || null) : readSecretFile(path, flag);
}

/** The path is not quoted, because it may be the secret itself. */
export function readSecretFile(path: string, flag: keyof ServiceFlags): Result<string, StartFailure> {
  const file = readSmallFile(path, 'file');
  if (!file.ok)
    return err({
      problem: `--${flag} does not name a readable file.`,
      next: 'Put the secret into a regular file that this user can read, and give its path.',
    });
  const text = unicodeText(file.value);
  return text === null ? err(notUnicode(`The file of --${flag}`)) : ok(text.trim());
}
