import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { root } from './run.ts';

/**
 * Writes the licenses of all bundled packages to `licenses.txt`. Vite's own `build.license` misses fonts, styles and
 * whatever only a worker imports.
 * @param unseen packages whose code is bundled without being a module or an asset
 * @returns `collect` is for every build,
 *   including those of workers; `write` follows it in the main one
 */
export function licensePlugins(unseen: readonly string[] = []): { collect: () => Plugin; write: Plugin } {
  const folders = new Set(unseen.map((name) => resolve(root, 'node_modules', name)));
  return {
    collect: () => ({
      name: 'collect-licenses',
      generateBundle(_options, bundle) {
        const sources = Object.values(bundle).flatMap((file) =>
          file.type === 'chunk' ? file.moduleIds : file.originalFileNames,
        );
        for (const source of sources) {
          const [folder] = /^(?!\0).*node_modules\/(@[^/]+\/)?[^/]+/.exec(source) ?? [];
          if (folder !== undefined) folders.add(resolve(root, folder));
        }
      },
    }),
    write: {
      name: 'write-licenses',
      generateBundle() {
        const source = [...folders]
          .sort()
          .map(noticeOf)
          .join(`\n${'-'.repeat(80)}\n\n`);
        this.emitFile({ type: 'asset', fileName: 'licenses.txt', source });
      },
    },
  };
}

/** @param folder of a package */
function noticeOf(folder: string) {
  const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')) as Record<
    'name' | 'version' | 'license',
    string
  >;
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|notice)/i.test(file))
    .map((file) => readFileSync(`${folder}/${file}`, 'utf8').trim());
  return `${[`${name} ${version} (${license})`, ...texts].join('\n\n')}\n`;
}
