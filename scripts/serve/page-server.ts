import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as v from 'valibot';
import { embedSetting } from '#domain/session/installation/embed-setting.ts';
import { streamingOrigins, streamingSetting } from '#domain/session/installation/streaming-setting.ts';
import { securityHeaders } from '#service/http/headers.ts';
import { end, targetOf } from '#service/http/reply.ts';
import { readBuild, sendFile } from '#service/http/static-files.ts';
import { demoPaths, demoRequests, type Demo } from './demo-requests.ts';

export interface PageServerOptions {
  /** Folder of the built app. */
  root: string;
  /** Defaults to a free port. */
  port?: number;
  /** What the page may connect to, such as `ws://127.0.0.1:8080`. */
  wsOrigins: readonly string[];
  /** Served as `config.json`, in place of the folder's. */
  config?: object;
  /** The credentials and the panel of a demo cluster, served in exchange for its code. */
  demo?: Demo;
}

/** The setters exist because servers and hosts need the page's origin before they start. */
export interface PageServer {
  /** Without a trailing slash. */
  url: string;
  port: number;
  close: () => Promise<void>;
  setWsOrigins: (origins: readonly string[]) => void;
  setConfig: (config: object) => void;
}

const configPath = '/config.json';
const policySettings = v.pipe(
  v.string(),
  v.trim(),
  v.parseJson(),
  v.object({ embed: v.fallback(embedSetting, { origins: [] }), streaming: v.fallback(streamingSetting, []) }),
);

/** None for a setting that has an error, which the console reports. */
function originsIn(config: Buffer | undefined) {
  const read = v.safeParse(policySettings, config?.toString());
  if (!read.success) return {};
  return { frameOrigins: read.output.embed.origins, streamingOrigins: streamingOrigins(read.output.streaming) };
}

/** Serves the built app as a static host would, on 127.0.0.1. A foreign `Host` is rejected to prevent DNS rebinding. */
export async function servePages(options: PageServerOptions): Promise<PageServer> {
  let wsOrigins = options.wsOrigins;
  const answerDemo = options.demo === undefined ? undefined : demoRequests(options.demo);
  const files = readBuild(options.root);
  const setConfig = (config: object) => void files.set(configPath, Buffer.from(JSON.stringify(config)));
  if (options.config !== undefined) setConfig(options.config);

  // An error while handling a request fails only that request.
  const server = createServer((request, response) => {
    answer(request, response).catch((error: unknown) => {
      console.error(error);
      if (response.headersSent) response.destroy();
      else end(response, 500, 'The page server failed. See its terminal for details.');
    });
  });

  async function answer(request: IncomingMessage, response: ServerResponse) {
    const port = (server.address() as AddressInfo).port;
    const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
    const origins = hosts.map((host) => `http://${host}`);
    const path = targetOf(request)?.pathname;
    const headers = securityHeaders({ wsOrigins, ...originsIn(files.get(configPath)) }, path);
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);

    if (!hosts.includes(request.headers.host ?? '')) end(response, 421, 'This server only serves 127.0.0.1.');
    else if (path === undefined) end(response, 400, 'Invalid URL.');
    else if (demoPaths.includes(path) && answerDemo !== undefined) await answerDemo(request, response, origins, path);
    else {
      // On loopback, compression costs more time than it saves.
      delete request.headers['accept-encoding'];
      sendFile(files, path, request, response);
    }
  }

  await once(server.listen(options.port ?? 0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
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
