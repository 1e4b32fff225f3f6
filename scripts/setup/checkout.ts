import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { root } from './run.ts';

/**
 * @param path relative to the checkout
 * @returns the file itself, or all files in the folder, in a platform-independent order
 */
export function listFiles(path: string): string[] {
  if (!existsSync(`${root}/${path}`)) return [];
  if (!statSync(`${root}/${path}`).isDirectory()) return [path];
  return readdirSync(`${root}/${path}`)
    .sort()
    .flatMap((name) => listFiles(`${path}/${name}`));
}

/**
 * Changes with the name or the content of any of the files.
 * @param files relative to the checkout
 */
export function fingerprint(files: readonly string[]) {
  const hash = createHash('sha256');
  for (const file of files) hash.update(file).update(readFileSync(`${root}/${file}`));
  return hash.digest('hex');
}

/**
 * Whether a file serves only the tests. No build contains it, which the layer rules enforce.
 * @param file relative to the checkout
 */
export function isTestCode(file: string) {
  return /^(e2e|src\/testing|src\/wire\/fixtures)\/|\.(test|cli|bench)\.[^/]+$/.test(file);
}
