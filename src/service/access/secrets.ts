import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import type { DurationMs } from '#domain/base/time.ts';
import { Serial } from '#lib/serial.ts';
import { readStateFile, replaceOrHold, stateFilesIn } from '#service/state/replace-file.ts';
import { decrypt, encrypt } from './cipher.ts';

const day: DurationMs = 24 * 3_600_000;
/** A further secret with the same note replaces the oldest, so that nobody can fill the disk by signing in. */
const maxWithSameNote = 100;
/** Earlier versions take a file without this ending for an administrator's, whatever it contains. */
const noted = '.json';

/**
 * Random secrets that expire. Each is a file named after its hash, so they survive a restart, another process can add
 * one, and the state folder reveals none. The file holds a note, such as whom the secret belongs to, or is empty.
 * Its second line may hold an enclosure, which only the secret opens.
 */
export class Secrets {
  readonly #uses = new Serial();

  constructor(
    private readonly folder: string,
    readonly lifetime: DurationMs,
  ) {}

  async issue(note = '', save: (file: string, note: string) => Promise<void> = replaceOrHold): Promise<string> {
    // Only another process than the service can fail at this, and the next call makes up for it.
    await this.#makeRoom(note).catch(() => undefined);
    const secret = newSecret();
    await save(`${this.#fileOf(secret)}${note === '' ? '' : noted}`, note);
    return secret;
  }

  /** `null`: the secret is not valid. */
  async noteOf(secret: string): Promise<string | null> {
    return (await this.#find(secret))?.note ?? null;
  }

  /** Does nothing if the secret has been used up. Otherwise its lifetime begins again. */
  enclose(secret: string, text: string): Promise<void> {
    return this.#uses.run(async () => {
      const found = await this.#find(secret);
      if (found !== null) await replaceOrHold(found.file, `${found.note}\n${encrypt(text, secret)}`);
    });
  }

  async enclosureOf(secret: string): Promise<string | null> {
    return decrypt((await this.#find(secret))?.enclosure ?? '', secret);
  }

  /** Returns whether the secret was valid. Of several simultaneous calls, that is true for one at most. */
  useUp(secret: string): Promise<boolean> {
    return this.#uses.run(async () => {
      const found = await this.#find(secret);
      if (found !== null) await replaceOrHold(found.file, null);
      return found !== null;
    });
  }

  /** Replaces each note by what `change` returns for it. A secret whose note changes loses its enclosure. */
  changeNotes(change: (note: string) => string): Promise<void> {
    return this.#uses.run(async () => {
      for (const file of await stateFilesIn(this.folder)) {
        const stored = await read(file);
        if (stored === null || !this.#isCurrent(stored)) continue;
        const note = change(stored.note);
        if (note !== stored.note) await replaceOrHold(file, note);
      }
    });
  }

  async #makeRoom(note: string): Promise<void> {
    const alike: Stored[] = [];
    for (const file of await stateFilesIn(this.folder)) {
      const stored = await read(file);
      if (stored !== null && !this.#isCurrent(stored)) await replaceOrHold(file, null);
      else if (stored?.note === note) alike.push(stored);
    }
    const surplus = alike.sort((one, other) => other.issuedAt - one.issuedAt).slice(maxWithSameNote - 1);
    for (const { file } of surplus) await replaceOrHold(file, null);
  }

  async #find(secret: string): Promise<Stored | null> {
    const file = this.#fileOf(secret);
    const withNote = await read(`${file}${noted}`);
    // A crash can leave a file empty, which must not pass for a secret that never had a note.
    if (withNote?.note === '') return null;
    const stored = withNote ?? (await read(file));
    return stored !== null && this.#isCurrent(stored) ? stored : null;
  }

  #isCurrent({ issuedAt }: Stored): boolean {
    return Date.now() - issuedAt < this.lifetime;
  }

  #fileOf(secret: string): string {
    return join(this.folder, digest(secret));
  }
}

interface Stored {
  readonly file: string;
  readonly note: string;
  readonly enclosure: string;
  readonly issuedAt: number;
}

async function read(file: string): Promise<Stored | null> {
  const found = await readStateFile(file).catch(() => null);
  if (found === null) return null;
  const [, note = found.text, enclosure = ''] = /^(.+)\n([\w-]+)$/s.exec(found.text) ?? [];
  return { file, note, enclosure, issuedAt: found.at };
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

export function newSecret(): string {
  return randomBytes(24).toString('base64url');
}

/** SHA-256, in hexadecimal. Enough for random secrets, not for passwords. */
export function digest(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

/** Takes the same time wherever the two differ. */
export function isSame(one: string, other: string): boolean {
  // Hashed, because constant-time comparison requires equal lengths.
  return timingSafeEqual(Buffer.from(digest(one)), Buffer.from(digest(other)));
}

export function bearerOf({ headers }: IncomingMessage): string | null {
  return /^Bearer +(\S+)$/i.exec(headers.authorization ?? '')?.[1] ?? null;
}

/** The subprotocols that a socket offers, which is where a page can put a secret. */
export function protocolsOf({ headers }: IncomingMessage): readonly string[] {
  return (headers['sec-websocket-protocol'] ?? '').split(',').map((word) => word.trim());
}
