// @ts-check
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { cacheDirectory, root, runPackage } from './run.mjs';

/** All inputs of a build. */
const inputs = [
  'src',
  'public',
  'index.html',
  'wall.html',
  'embed.html',
  'vite.config.ts',
  'vite.service.config.ts',
  'scripts/setup/licenses.mjs',
  'scripts/setup/sdk.mjs',
  'package.json',
  'package-lock.json',
];

/** @typedef {{ args: readonly string[], directory: string }} BuildVariant arguments of `vite build`, and its output */

/**
 * The demo variant can fetch credentials from the demo's page server. The production build does not contain that code.
 * @type {BuildVariant}
 */
export const demoBuild = { args: ['--mode', 'demo'], directory: `${cacheDirectory}/demo-dist` };
/** @type {BuildVariant} */
export const productionBuild = { args: [], directory: `${root}/dist` };
/** @type {BuildVariant} */
export const serviceBuild = { args: ['--config', 'vite.service.config.ts'], directory: `${root}/dist-service` };
/** The `conclave` program. */
export const serviceProgram = `${serviceBuild.directory}/conclave.js`;

/**
 * Builds a variant unless its inputs and its output are unchanged.
 * @param {BuildVariant} variant
 * @returns {Promise<boolean>} whether it was built
 */
export async function ensureBuild({ args, directory }) {
  const source = `${fingerprint(inputs)} ${buildName()}`;
  // Covers the output too, so that files from a manual `vite build` are never packed.
  const state = () => `${source} ${fingerprint([relative(root, directory)])}`;
  const stamp = `${directory}.sha256`;
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return false;
  const { code, output } = await runPackage(
    'vite/bin/vite.js',
    ['build', ...args, '--outDir', directory, '--emptyOutDir'],
    // Any other value in the caller's environment would bundle React's development build.
    { env: { NODE_ENV: 'production' } },
  );
  if (code !== 0) throw new Error(`vite build failed:\n${output.trim()}`);
  writeFileSync(stamp, state());
  return true;
}

/** Pages and engines communicate only within one build, so the name changes with every change to the source. */
export function buildName() {
  return process.env['CONCLAVE_BUILD'] ?? fingerprint(inputs).slice(0, 16);
}

/** @param {readonly string[]} paths relative to the checkout */
function fingerprint(paths) {
  const hash = createHash('sha256');
  for (const file of paths.flatMap(files)) hash.update(file).update(readFileSync(`${root}/${file}`));
  return hash.digest('hex');
}

/**
 * @param {string} path relative to the checkout
 * @returns {string[]} the file itself, or all files in the folder, in a platform-independent order
 */
function files(path) {
  if (!existsSync(`${root}/${path}`)) return [];
  if (!statSync(`${root}/${path}`).isDirectory()) return [path];
  return readdirSync(`${root}/${path}`)
    .sort()
    .flatMap((name) => files(`${path}/${name}`));
}
