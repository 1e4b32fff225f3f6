import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { delimiter } from 'node:path';
import { onPath } from './programs.ts';
import { cacheDirectory, run } from './run.ts';

/** The package of conda-forge that has each program. */
const packages = {
  helm: 'kubernetes-helm',
  'kube-apiserver': 'kubernetes-server',
  kubectl: 'kubernetes-client',
  etcd: 'etcd',
  'docker-compose': 'docker-compose',
  'oauth2-proxy': 'oauth2-proxy',
  prometheus: 'prometheus',
};

/** Finds programs on PATH, or installs them into the project's cache, which it adds to PATH. */
export async function ensureFromConda(...programs: (keyof typeof packages)[]): Promise<void> {
  const folder = `${cacheDirectory}/programs`;
  process.env['PATH'] = [process.env['PATH'], folder].join(delimiter);
  const missing = programs.filter((name) => onPath([name]) === undefined);
  if (missing.length === 0) return;
  // Each program is one file, which is moved into place because tests that run side by side may ask for the same one.
  mkdirSync(folder, { recursive: true });
  const prefix = `${folder}/.new-${process.pid}`;
  const wanted = missing.map((name) => packages[name]);
  await installFromConda(prefix, wanted, `Put ${missing.join(', ')} on PATH`);
  for (const name of missing) renameSync(`${prefix}/bin/${name}`, `${folder}/${name}`);
  rmSync(prefix, { recursive: true });
}

/**
 * @param wanted packages
 * @param otherWay for someone without micromamba
 */
export async function installFromConda(prefix: string, wanted: readonly string[], otherWay: string) {
  const { code, output } = await run('micromamba', [
    'create',
    '--yes',
    '--prefix',
    prefix,
    '--channel',
    'conda-forge',
    ...wanted,
  ]);
  if (code !== 0) throw new Error(`${otherWay}, or install micromamba.\n${output.trim()}`);
}
