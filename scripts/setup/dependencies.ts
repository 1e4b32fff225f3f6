import { existsSync, readFileSync } from 'node:fs';
import { root, runNpm } from './run.ts';

/** The npm that started this script passes its options on, such as `--global`, `--dry-run` or `--omit=dev`. */
const intoTheCheckout = [
  ...['--prefix', root, '--global=false', '--location=project'],
  ...['--include=dev', '--dry-run=false', '--package-lock-only=false'],
];

/** Runs `npm ci` unless the installed packages match the lock file. Returns whether it ran. */
export async function ensureDependencies(): Promise<boolean> {
  if (isInstalled(root)) return false;
  const { code, output } = await runNpm(['ci', '--no-audit', '--no-fund', ...intoTheCheckout]);
  if (code !== 0) throw new Error(`npm ci failed:\n${output.trim()}`);
  return true;
}

/**
 * Compares the lock file with the record that npm writes at the end of every installation, whoever started it.
 * @param folder of a package
 */
export function isInstalled(folder: string): boolean {
  const record = `${folder}/node_modules/.package-lock.json`;
  if (!existsSync(record)) return false;
  const installed = packagesIn(record);
  const wanted = packagesIn(`${folder}/package-lock.json`);
  return (
    [...installed].every(([path, { version }]) => wanted.get(path)?.version === version) &&
    // Optional packages are those of other platforms.
    [...wanted].every(([path, { optional }]) => path === '' || optional === true || installed.has(path))
  );
}

/** @returns by path */
function packagesIn(lockFile: string) {
  const { packages } = JSON.parse(readFileSync(lockFile, 'utf8')) as {
    packages: Record<string, { version: string; optional?: boolean }>;
  };
  return new Map(Object.entries(packages));
}
