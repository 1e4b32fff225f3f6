import { mkdirSync, writeFileSync } from 'node:fs';
import { build, type Plugin } from 'vite';
import { choosePort } from '#scripts/cluster/ports.ts';
import type { ServiceProgram } from '#scripts/demo/service.ts';
import { buildName } from '#scripts/setup/build.ts';
import { root } from '#scripts/setup/run.ts';
import { serveSource } from './vite-server.ts';

/** Every path but the documents, their scripts and icons, and Vite's own. */
const ofService = String.raw`^/(?!$|\?|@|src/|node_modules/|[^/]+\.(html|js|svg)(\?|$))`;

const markDocuments: Plugin = {
  name: 'service',
  transformIndexHtml: () => [{ tag: 'meta', attrs: { name: 'conclave-engine', content: 'service' } }],
};

/**
 * The service from its source. Vite serves the pages at `port`, and passes all other requests on to the program, which is
 * built again whenever its source changes.
 */
export async function prepareService(folder: string, port: number, onRebuilt: () => void): Promise<ServiceProgram> {
  const [outDir, pages, ownPort] = [`${folder}/program`, `${folder}/pages`, await choosePort()];
  // The program does not start without pages of its own build.
  mkdirSync(pages, { recursive: true });
  writeFileSync(`${pages}/index.html`, '');
  writeFileSync(`${pages}/build.js`, buildName());
  const proxy = { [ofService]: { target: `http://127.0.0.1:${ownPort}`, ws: true } };
  const front = await serveSource({ name: 'service', port, plugin: markDocuments, proxy });
  await buildAndWatch(outDir, onRebuilt);
  return { program: `${outDir}/conclave.js`, pages, port: ownPort, args: ['--url', front.url] };
}

/** Resolves after the first build that succeeds. Vite prints the errors of the others. */
async function buildAndWatch(outDir: string, onRebuilt: () => void) {
  const configFile = `${root}/vite.service.config.ts`;
  const watcher = await build({ root, configFile, logLevel: 'warn', build: { outDir, emptyOutDir: true, watch: {} } });
  if (!('on' in watcher)) throw new Error('Vite did not start to watch the service');
  await new Promise<void>((resolve) => {
    let onBuilt: () => void = resolve;
    watcher.on('event', ({ code }) => {
      if (code !== 'BUNDLE_END') return;
      onBuilt();
      onBuilt = onRebuilt;
    });
  });
}
