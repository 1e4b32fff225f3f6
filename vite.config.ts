import { fileURLToPath } from 'node:url';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin, type Rolldown } from 'vite';
import { withoutArgumentReaders } from './scripts/setup/argument-readers.ts';
import { buildName } from './scripts/setup/build.ts';
import { licensePlugins } from './scripts/setup/licenses.ts';
import { manualPlugin, manualStyles } from './scripts/setup/manual.ts';
import { sdkPlugin } from './scripts/setup/sdk.ts';
import { withoutLibraryJetStream } from './scripts/setup/unused-jetstream.ts';
import { documentPolicy } from './src/service/http/headers.ts';

/**
 * Puts what a document or worker needs at startup in one chunk, which compresses better than fifty small ones. Code that
 * only the console may contain stays out of it.
 */
const first: Rolldown.CodeSplittingGroup = {
  name: 'first',
  tags: ['$initial'],
  test: /^(?!.*(\.html|manual\.css|\/src\/(flows|app\/entries|engine\/full)\b))/,
};

/** What several screens use is one chunk too. Otherwise the overview alone takes a hundred requests, most for a few lines. */
const shared: Rolldown.CodeSplittingGroup = {
  name: 'shared',
  minShareCount: 2,
  test: /\/src\/(contract|domain|lib|state|text|ui|widgets)\/|\/lucide-react\//,
};

/** In builds only: the development server needs inline scripts. */
const policy: Plugin = {
  name: 'document-policy',
  apply: 'build',
  transformIndexHtml: () => [
    { tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content: documentPolicy } },
  ],
};

/** Has Chromium compile scripts in the background as they load, instead of function by function when they first run. */
const compileAtOnce = (names = /./): Plugin => ({
  name: 'compile-at-once',
  generateBundle: {
    // The hint counts only at the very top.
    order: 'post',
    handler(_, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && names.test(file.name)) file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
});

const licenses = licensePlugins(['tailwindcss']);

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));

export default defineConfig({
  // Relative, so that the files work under any path.
  base: './',
  plugins: [
    react(),
    tailwindcss(),
    withoutArgumentReaders(),
    policy,
    compileAtOnce(),
    licenses.collect(),
    licenses.write,
    sdkPlugin,
    manualPlugin,
  ],
  define: {
    __BUILD__: JSON.stringify(buildName()),
  },
  // `es`: the worker loads its chunks by import(), which needs only script-src 'self'.
  worker: {
    format: 'es',
    plugins: () => [
      withoutArgumentReaders(),
      withoutLibraryJetStream(),
      licenses.collect(),
      compileAtOnce(/^(first|nats-library)$/),
    ],
    rolldownOptions: {
      optimization: { inlineConst: true },
      // Unlike a document's scripts, a worker's would keep the bundler's annotations.
      output: { entryFileNames: 'assets/engine-[name]-[hash].js', codeSplitting: { groups: [first] }, comments: false },
    },
  },
  build: {
    // The same as in docs/reference/compatibility.md. src/app/old-browser.ts turns older ones away.
    target: ['chrome140', 'firefox135', 'safari18.4'],
    manifest: true,
    // Inlined assets would be data: URLs, which the policy forbids.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      output: { codeSplitting: { groups: [first, shared] } },
      input: {
        index: at('./index.html'),
        wall: at('./wall.html'),
        embed: at('./embed.html'),
        manual: at(manualStyles),
      },
    },
  },
});
