import { createLogger, createServer, type Plugin, type ProxyOptions } from 'vite';
import { choosePort } from '#scripts/cluster/ports.ts';
import { cacheDirectory, root } from '#scripts/setup/run.ts';

/** Serves the console's source with hot reload, on 127.0.0.1. */
export async function serveSource({
  name,
  port: wanted,
  plugin,
  proxy = {},
}: {
  /** Of its cache, which two servers cannot share. */
  name: string;
  /** 0 for a free one. */
  port: number;
  plugin: Plugin;
  proxy?: Record<string, ProxyOptions>;
}): Promise<{ url: string; port: number; close: () => Promise<void> }> {
  const port = wanted === 0 ? await choosePort() : wanted;
  const server = await createServer({
    root,
    mode: 'demo',
    appType: 'mpa',
    customLogger: quietLogger(),
    clearScreen: false,
    cacheDir: `${root}/node_modules/.vite/${name}`,
    plugins: [plugin],
    // Vite would find the workers' packages only when one starts, and then reload the page under it.
    optimizeDeps: { entries: ['*.html', 'src/engine/{full,read}.ts'] },
    server: {
      host: '127.0.0.1',
      port,
      strictPort: true,
      cors: false,
      proxy,
      watch: { ignored: [`${cacheDirectory}/**`] },
      // The demo's credentials are in the cache.
      fs: { allow: ['src', 'node_modules', 'index.html', 'wall.html', 'embed.html'] },
    },
  });
  await server.listen();
  return { url: `http://127.0.0.1:${port}`, port, close: () => server.close() };
}

/** While the service starts again, each request of an open page would print a stack trace. */
function quietLogger() {
  const logger = createLogger('warn');
  const print = logger.error.bind(logger);
  logger.error = (message, options) => {
    if (!/proxy (socket )?error/.test(message)) print(message, options);
  };
  return logger;
}
