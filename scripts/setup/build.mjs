// @ts-check
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { cacheDirectory, root, runPackage } from './run.mjs';

/** All inputs of a build. */
const inputs = [
  'src',
  'public',
  'index.html',
  'wall.html',
  'embed.html',
  'vite.config.ts',
  'scripts/serve/headers.mjs',
  'package-lock.json',
];

/**
 * The demo variant can fetch credentials from the demo's page server. The production build does not contain that code.
 */
export const demoBuild = { mode: 'demo', directory: `${cacheDirectory}/demo-dist` };
export const productionBuild = { mode: 'production', directory: `${root}/dist` };

/**
 * Builds a variant unless its inputs are unchanged.
 * @param {{ mode: string, directory: string }} variant
 * @returns {Promise<boolean>} whether it was built
 */
export async function ensureBuild({ mode, directory }) {
  const wanted = fingerprint();
  const stamp = `${directory}.sha256`;
  if (existsSync(`${directory}/index.html`) && existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted)
    return false;
  const args = ['build', '--mode', mode, '--outDir', directory, '--emptyOutDir'];
  const { code, output } = await runPackage('vite/bin/vite.js', args);
  if (code !== 0) throw new Error(`vite build failed:\n${output.trim()}`);
  writeFileSync(stamp, wanted);
  return true;
}

function fingerprint() {
  const hash = createHash('sha256');
  for (const input of inputs)
    for (const file of files(`${root}/${input}`)) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

/**
 * @param {string} path
 * @returns {string[]} the file itself, or all files in the folder, in a platform-independent order
 */
function files(path) {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .sort()
    .flatMap((name) => files(`${path}/${name}`));
}
