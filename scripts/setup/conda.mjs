// @ts-check
import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';
import { onPath } from './programs.mjs';
import { cacheDirectory, run } from './run.mjs';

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
 * @param {...keyof typeof packages} programs
 * @returns {Promise<{ PATH: string }>} that leads to all of them; rejects with installation instructions
 */
export async function ensureFromConda(...programs) {
  const prefix = `${cacheDirectory}/conda`;
  const missing = programs.filter((name) => onPath([name]) === undefined && !existsSync(`${prefix}/bin/${name}`));
  if (missing.length > 0) {
    const options = ['--yes', '--prefix', prefix, '--channel', 'conda-forge'];
    const verb = existsSync(`${prefix}/conda-meta`) ? 'install' : 'create';
    const { code, output } = await run('micromamba', [verb, ...options, ...missing.map((name) => packages[name])]);
    if (code !== 0) throw new Error(`Put ${missing.join(', ')} on PATH, or install micromamba.\n${output.trim()}`);
  }
  return { PATH: `${process.env['PATH'] ?? ''}${delimiter}${prefix}/bin` };
}
