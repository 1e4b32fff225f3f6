// @ts-check
import { demoPaths, demoRequests } from '../serve/demo-requests.mjs';
import { serveSource } from './vite-server.mjs';

/**
 * The demo's page from its source. It has no security policy, because hot reload needs inline scripts.
 * @param {{ port: number, demo: import('../serve/demo-requests.mjs').Demo }} options
 * @returns {ReturnType<typeof import('../serve/page-server.mjs').servePages>}
 */
export async function servePages({ port, demo }) {
  const answerDemo = demoRequests(demo);
  /** @type {object | undefined} */
  let config;
  /** @type {import('vite').Plugin} */
  const plugin = {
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
