import { defineConfig } from 'vite';
import { buildName } from './scripts/setup/build.ts';
import { licensePlugins } from './scripts/setup/licenses.ts';

const licenses = licensePlugins();

/** The `conclave` program with all its libraries, in one file: chunks would vanish under it when the package is updated. */
export default defineConfig({
  publicDir: false,
  plugins: [licenses.collect(), licenses.write],
  define: {
    __BUILD__: JSON.stringify(buildName()),
    // ws would otherwise look for two optional native modules next to the installed package.
    'process.env.WS_NO_BUFFER_UTIL': 'true',
    'process.env.WS_NO_UTF_8_VALIDATE': 'true',
  },
  ssr: { noExternal: true },
  build: {
    ssr: 'src/service/main.ts',
    target: 'node26',
    outDir: 'dist-service',
    rolldownOptions: {
      output: {
        entryFileNames: 'conclave.js',
        codeSplitting: false,
        // Each thread keeps the source in memory, where one character beyond Latin-1 doubles its size.
        minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
        comments: false,
        banner: '#!/usr/bin/env node',
      },
    },
  },
});
