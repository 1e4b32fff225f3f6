import { err, ok, type Result } from '../lib/result';
import { decodeText } from '../lib/unicode-text';
import type { ServiceFlags } from './command-line';
import type { StartFailure } from './failure';
import { readSmallFile } from './nats/small-file';

export function readSecret(
  flags: ServiceFlags,
  flag: 'webhook-file' | 'webhook-auth-file' | 'token-file',
  variable: string | undefined,
): Result<string | null, StartFailure> {
  const path = flags[flag];
  if (path === undefined) return ok(variable?.trim() || null);
  const file = readSmallFile(path, 'file');
  if (file.ok) return ok(decodeText(file.value).trim());
  return err({
    problem: `--${flag} does not name a readable file.`,
    next: 'Put the secret into a regular file that this user can read, and give its path.',
  });
}
