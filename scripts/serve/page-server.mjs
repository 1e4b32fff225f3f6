// @ts-check
import { createServer } from 'node:http';
import * as v from 'valibot';
import { embedSetting } from '../../src/domain/session/installation/embed-setting.mjs';
import { streamingOrigins, streamingSetting } from '../../src/domain/session/installation/streaming-setting.mjs';
import { securityHeaders } from '../../src/service/http/headers.mjs';
import { end, targetOf } from '../../src/service/http/respond.mjs';
import { readBuild, sendFile } from '../../src/service/http/static-files.mjs';
import { demoPaths, demoRequests } from './demo-requests.mjs';

/** @typedef {import('./demo-requests.mjs').Demo} Demo */

/**
 * @typedef {object} PageServerOptions
 * @property {string} root folder of the built app
 * @property {number} [port] defaults to a free port
 * @property {readonly string[]} wsOrigins what the page may connect to, such as `ws://127.0.0.1:8080`
 * @property {object} [config] served as `config.json`, in place of the folder's
 * @property {Demo} [demo] the credentials and the panel of a demo cluster, served in exchange for its code
 */

const configPath = '/config.json';
const policySettings = v.pipe(
  v.string(),
  v.trim(),
  v.parseJson(),
  v.object({ embed: v.fallback(embedSetting, { origins: [] }), streaming: v.fallback(streamingSetting, []) }),
);

/**
 * None for a setting that has an error, which the console reports.
 * @param {Buffer | undefined} config
 */
function originsIn(config) {
  const read = v.safeParse(policySettings, config?.toString());
  if (!read.success) return {};
  return { frameOrigins: read.output.embed.origins, streamingOrigins: streamingOrigins(read.output.streaming) };
}

/**
 * Serves the built app as a static host would, on 127.0.0.1. A foreign `Host` is rejected to prevent DNS rebinding.
 * @param {PageServerOptions} options
 * @returns {Promise<{ url: string, port: number, close: () => Promise<void>, setWsOrigins: (origins: readonly string[]) => void, setConfig: (config: object) => void }>}
 *   `url` has no trailing slash. The setters exist because servers and hosts need the page's origin before they start
 */
export async function servePages(options) {
  let wsOrigins = options.wsOrigins;
  const answerDemo = options.demo === undefined ? undefined : demoRequests(options.demo);
  const files = readBuild(options.root);
  const setConfig = (/** @type {object} */ config) => void files.set(configPath, Buffer.from(JSON.stringify(config)));
  if (options.config !== undefined) setConfig(options.config);

  // An error while handling a request fails only that request.
  const server = createServer((request, response) => {
    answer(request, response).catch((error) => {
      console.error(error);
      if (response.headersSent) response.destroy();
      else end(response, 500, 'The page server failed. See its terminal for details.');
    });
  });

  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   */
  async function answer(request, response) {
    const port = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
    const origins = [`127.0.0.1:${port}`, `localhost:${port}`];
    const path = targetOf(request)?.pathname;
    const headers = securityHeaders({ wsOrigins, ...originsIn(files.get(configPath)) }, path);
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);

    if (!origins.includes(request.headers.host ?? '')) return end(response, 421, 'This server only serves 127.0.0.1.');
    if (path === undefined) return end(response, 400, 'Invalid URL.');
    if (demoPaths.includes(path) && answerDemo !== undefined) {
      return answerDemo(
        request,
        response,
        origins.map((host) => `http://${host}`),
        path,
      );
    }
    // On loopback, compression costs more time than it saves.
    delete request.headers['accept-encoding'];
    sendFile(files, path, request, response);
  }

  await /** @type {Promise<void>} */ (
    new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen(options.port ?? 0, '127.0.0.1', resolve);
    })
  );
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    url: `http://127.0.0.1:${port}`,
    port,
    setWsOrigins: (origins) => void (wsOrigins = origins),
    setConfig,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
