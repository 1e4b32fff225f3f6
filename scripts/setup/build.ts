import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fingerprint, isTestCode, listFiles } from './checkout.ts';
import { manualSources } from './manual-sources.ts';
import { cacheDirectory, root, runPackage } from './run.ts';

/** All inputs of a build are among these. */
const inputs = [
  'src',
  'public',
  'index.html',
  'wall.html',
  'embed.html',
  'vite.config.ts',
  'vite.service.config.ts',
  'scripts/setup/argument-readers.ts',
  'scripts/setup/licenses.ts',
  'scripts/setup/manual.ts',
  'scripts/setup/manual-page.ts',
  'scripts/setup/manual-sources.ts',
  'scripts/setup/sdk.ts',
  'scripts/setup/unused-jetstream.ts',
  'package.json',
  'package-lock.json',
];

export const buildInputs = () => [...inputs.flatMap(listFiles), ...manualSources()].filter((file) => !isTestCode(file));

/** Arguments of `vite build`, and its output. */
export interface BuildVariant {
  args: readonly string[];
  directory: string;
}

/** The demo variant can fetch credentials from the demo's page server. The production build does not contain that code. */
export const demoBuild: BuildVariant = { args: ['--mode', 'demo'], directory: `${cacheDirectory}/demo-dist` };
export const productionBuild: BuildVariant = { args: [], directory: `${root}/dist` };
export const serviceBuild: BuildVariant = {
  args: ['--config', 'vite.service.config.ts'],
  directory: `${root}/dist-service`,
};
/** The `conclave` program. */
export const serviceProgram = `${serviceBuild.directory}/conclave.js`;

/**
 * Builds a variant unless its inputs and its output are unchanged.
 * @returns whether it was built
 */
export async function ensureBuild({ args, directory }: BuildVariant): Promise<boolean> {
  const source = `${fingerprint(buildInputs())} ${buildName()}`;
  // Covers the output too, so that files from a manual `vite build` are never packed.
  const state = () => `${source} ${fingerprint(listFiles(relative(root, directory)))}`;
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

export async function ensureEveryBuild(): Promise<void> {
  for (const build of [productionBuild, demoBuild, serviceBuild]) await ensureBuild(build);
}

/** Pages and engines communicate only within one build, so the name changes with every change to the source. */
export function buildName() {
  return process.env['CONCLAVE_BUILD'] ?? fingerprint(buildInputs()).slice(0, 16);
}
