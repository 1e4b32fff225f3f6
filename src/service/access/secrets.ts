import { createHash, randomBytes } from 'node:crypto';
import { mkdir, readdir, rm, stat, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DurationMs } from '../../domain/base/time';

const day: DurationMs = 24 * 3_600_000;

/**
 * Random secrets that expire. Each is an empty file named after its hash, so they survive a restart, another process
 * can add one, and the state folder reveals none.
 */
export class Secrets {
  constructor(
    private readonly folder: string,
    readonly lifetime: DurationMs,
  ) {}

  async issue(): Promise<string> {
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
    for (const name of await readdir(this.folder)) {
      const file = join(this.folder, name);
      if (!(await this.#isCurrent(file))) await rm(file, { force: true });
    }
    const secret = randomBytes(24).toString('base64url');
    await writeFile(this.#fileOf(secret), '', { mode: 0o600 });
    return secret;
  }

  isValid(secret: string): Promise<boolean> {
    return this.#isCurrent(this.#fileOf(secret));
  }

  /** Returns whether the secret was valid. Of several simultaneous calls, that is true for one at most. */
  async useUp(secret: string): Promise<boolean> {
    const file = this.#fileOf(secret);
    if (!(await this.#isCurrent(file))) return false;
    return unlink(file).then(
      () => true,
      () => false,
    );
  }

  #isCurrent(file: string): Promise<boolean> {
    return stat(file).then(
      ({ mtimeMs }) => Date.now() - mtimeMs < this.lifetime,
      () => false,
    );
  }

  #fileOf(secret: string): string {
    return join(this.folder, createHash('sha256').update(secret).digest('hex'));
  }
}

/** The codes of one-time addresses. */
export function oneTimeCodes(stateFolder: string): Secrets {
  return new Secrets(join(stateFolder, 'access', 'codes'), day);
}

/** The cookies of signed-in browsers. */
export function browserTokens(stateFolder: string): Secrets {
  return new Secrets(join(stateFolder, 'access', 'browsers'), 30 * day);
}

/** The code goes in the fragment, which browsers send neither to servers nor to proxies. */
export function addressWithCode(url: string, code: string): string {
  return `${url}/#code=${code}`;
}
