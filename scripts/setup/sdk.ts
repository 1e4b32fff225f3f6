import { createHash } from 'node:crypto';
import { API } from 'typescript/sync';
import { build, type Plugin } from 'vite';
import { root } from './run.ts';

/** The entry is last. */
const sources = ['protocol', 'mount', 'conclave-embed'].map((file) => `${root}/src/sdk/${file}.ts`);

/** Adds the hosts' SDK to a build: one module, its types, and its hash for an `integrity` attribute. */
export const sdkPlugin: Plugin = {
  name: 'sdk',
  apply: 'build',
  async generateBundle() {
    for (const [fileName, source] of Object.entries(await sdkFiles()))
      this.emitFile({ type: 'asset', fileName, source });
  },
};

export async function sdkFiles() {
  const code = await bundle();
  return {
    'conclave-embed.js': code,
    'conclave-embed.js.sri': `sha384-${createHash('sha384').update(code).digest('base64')}\n`,
    'conclave-embed.d.ts': declarations(),
  };
}

/** A build of its own, so that it shares no chunk with the pages. */
async function bundle() {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      write: false,
      target: 'es2022',
      modulePreload: false,
      rolldownOptions: { input: sources.slice(-1), preserveEntrySignatures: 'strict' },
    },
  });
  if (!('output' in built)) throw new Error('the SDK was not built as one bundle');
  return built.output[0].code;
}

/** The declarations of all files in one, without their references to each other. */
function declarations(): string {
  using compiler = new API();
  const text = sources.map((file) => compiler.transpileDeclarationFromFile(file).outputText).join('');
  return text.replaceAll(/^(import|export) [^;=(]* from '\.\/[^']+';\n/gmu, '');
}
