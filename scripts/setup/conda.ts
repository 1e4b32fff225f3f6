import { existsSync } from 'node:fs';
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

/**
 * Finds programs on PATH, or installs them into the project's cache.
 * @returns that leads to all of them; rejects with installation instructions
 */
export async function ensureFromConda(...programs: (keyof typeof packages)[]): Promise<{ PATH: string }> {
  const prefix = `${cacheDirectory}/conda`;
  const missing = programs.filter((name) => onPath([name]) === undefined && !existsSync(`${prefix}/bin/${name}`));
  const wanted = missing.map((name) => packages[name]);
  if (missing.length > 0) await installFromConda(prefix, wanted, `Put ${missing.join(', ')} on PATH`);
  return { PATH: `${process.env['PATH'] ?? ''}${delimiter}${prefix}/bin` };
}

/**
 * @param line of Node, such as `22` or `20.19`
 * @returns the folder with its `node` and its `npm`
 */
export async function ensureNodeFromConda(line: string): Promise<string> {
  const prefix = `${cacheDirectory}/conda-node-${line}`;
  if (!existsSync(`${prefix}/bin/node`))
    await installFromConda(prefix, [`nodejs=${line}`], `Unpack Node ${line} into ${prefix}`);
  return `${prefix}/bin`;
}

/**
 * @param wanted packages
 * @param otherWay for someone without micromamba
 */
export async function installFromConda(prefix: string, wanted: readonly string[], otherWay: string) {
  const verb = existsSync(`${prefix}/conda-meta`) ? 'install' : 'create';
  const { code, output } = await run('micromamba', [
    verb,
    '--yes',
    '--prefix',
    prefix,
    '--channel',
    'conda-forge',
    ...wanted,
  ]);
  if (code !== 0) throw new Error(`${otherWay}, or install micromamba.\n${output.trim()}`);
}
