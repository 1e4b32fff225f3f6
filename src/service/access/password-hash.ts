import { randomBytes, scrypt, scryptSync, timingSafeEqual } from 'node:crypto';
import { digest } from './secrets.ts';

/** 32 MiB for each hash. One cost for all, so that the time of a check does not tell which names exist. */
const cost = { N: 2 ** 15, r: 8, p: 3, maxmem: 64 * 1024 * 1024 };
const label = '$scrypt$ln=15,r=8,p=3$';

/** The PHC string format, with 16 bytes of salt and a key of 32. */
export const passwordHashPattern = /^\$scrypt\$ln=15,r=8,p=3\$[A-Za-z\d+/]{22}\$[A-Za-z\d+/]{43}$/;

export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(16);
  return encode(salt, await derive(password, salt));
}

/** The same at every start, so that sign-ins last. The installation's address stands in for a random salt. */
export function repeatableHash(password: string, url: string): string {
  const salt = Buffer.from(digest(url), 'hex').subarray(0, 16);
  return encode(salt, scryptSync(password.normalize('NFKC'), salt, 32, cost));
}

function encode(salt: Buffer, key: Buffer): string {
  const parts = [salt, key].map((bytes) => bytes.toString('base64').replaceAll('=', ''));
  return `${label}${parts.join('$')}`;
}

/** Without a hash, as for an unknown name, it does the same work. */
export async function isPassword(password: string, hash: string | undefined): Promise<boolean> {
  const parts = hash?.slice(label.length).split('$') ?? [];
  const [salt = randomBytes(16), key = randomBytes(32)] = parts.map((part) => Buffer.from(part, 'base64'));
  return timingSafeEqual(await derive(password, salt), key);
}

function derive(password: string, salt: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    // Keyboards differ in how they compose the same character.
    scrypt(password.normalize('NFKC'), salt, 32, cost, (error, key) => (error ? reject(error) : resolve(key)));
  });
}
