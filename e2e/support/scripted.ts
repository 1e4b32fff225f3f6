import { servePages } from '#scripts/serve/page-server.ts';
import { demoBuild, productionBuild } from '#scripts/setup/build.ts';
import type { ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import {
  startScriptedServer,
  type ScriptedServer,
  type ScriptedServerOptions,
} from '#testing/scripted-server/scripted-server.ts';
import type { Demo } from './console.ts';

/** The built console with a simulated cluster, for responses and cluster sizes that real servers cannot provide here. */
export interface ScriptedWorld extends Demo {
  readonly server: ScriptedServer;
  /** The console's URL, without a fragment. */
  readonly url: string;
  dispose(): Promise<void>;
}

export interface ScriptedWorldOptions extends Pick<ScriptedServerOptions, 'account' | 'login'> {
  readonly build?: 'demo' | 'production';
  /** Additional WebSocket origins that the Content Security Policy allows. */
  readonly wsOrigins?: readonly string[];
}

const code = 'code-of-this-test-run';
export const scriptedLogin = { user: 'admin', password: 'of-this-test-run' };

export async function startScriptedWorld(
  cluster: ScriptedCluster,
  { build = 'demo', wsOrigins = [], ...options }: ScriptedWorldOptions = {},
): Promise<ScriptedWorld> {
  const server = await startScriptedServer({ cluster, login: scriptedLogin, frameBytes: 4096, ...options });
  const root = build === 'production' ? productionBuild.directory : demoBuild.directory;
  const pages = await servePages({
    root,
    wsOrigins: [...server.urls, ...wsOrigins],
    demo: {
      code,
      credentials: () => ({
        name: cluster.name,
        urls: [...server.urls],
        logins: { admin: scriptedLogin, observer: { ...scriptedLogin, inboxPrefix: '_INBOX' } },
      }),
    },
  });
  return {
    server,
    url: pages.url,
    demoUrl: `${pages.url}/#demo=${code}`,
    serviceOptions: () => ({ urls: server.urls, login: scriptedLogin, pages: root }),
    dispose: async () => {
      await server.close();
      await pages.close();
    },
  };
}
