import type { Plugin } from 'vite';
import { demoPaths, demoRequests, type Demo } from '#scripts/serve/demo-requests.ts';
import type { PageServer } from '#scripts/serve/page-server.ts';
import { serveSource } from './vite-server.ts';

/** The demo's page from its source. It has no security policy, because hot reload needs inline scripts. */
export async function servePages({ port, demo }: { port: number; demo: Demo }): Promise<PageServer> {
  const answerDemo = demoRequests(demo);
  let config: object | undefined;
  const plugin: Plugin = {
    name: 'demo',
    configureServer({ middlewares }) {
      for (const path of demoPaths)
        middlewares.use(path, (request, response, next) => {
          const origins = ['127.0.0.1', 'localhost'].map((host) => `http://${host}:${request.socket.localPort}`);
          answerDemo(request, response, origins, path).catch(next);
        });
      middlewares.use('/config.json', (_, response, next) => {
        if (config === undefined) next();
        else response.setHeader('Content-Type', 'application/json').end(JSON.stringify(config));
      });
    },
  };
  const server = await serveSource({ name: 'page', port, plugin });
  return { ...server, setWsOrigins: () => undefined, setConfig: (given) => void (config = given) };
}
