import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { launchService, runConclave, type ServiceProcess } from '#scripts/service/process.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { scriptedLogin } from './scripted.ts';
import { test as base } from './test.ts';

export const password = 'correct horse battery';

/** A service for a team, and its files. Whatever its `--url`, it listens on 127.0.0.1. */
export interface Team {
  readonly port: number;
  /** Where it listens. */
  readonly url: string;
  readonly stateFolder: string;
  file(name: string): string;
  /** Runs `conclave user` on the file `passwords`. */
  user(words: string, input?: string): Promise<string>;
  /** Runs `conclave token` on the file `tokens`, and returns what it prints. */
  token(words: string): Promise<string>;
  start(...args: readonly string[]): Promise<ServiceProcess>;
}

export const test = base.extend<{ team: Team }>({
  team: async ({}, use) => {
    const folder = makeTemporaryFolder();
    const file = (name: string) => join(folder, name);
    const port = await choosePort();
    const server = await startScriptedServer({ cluster: demoCluster(), login: scriptedLogin });
    const { user } = scriptedLogin;
    writeFileSync(
      file('nats.json'),
      JSON.stringify({ url: server.urls.join(), user, password: scriptedLogin.password }),
    );
    const started: ServiceProcess[] = [];
    await use({
      ...{ port, url: `http://127.0.0.1:${String(port)}`, stateFolder: file('state'), file },
      user: (words, input = `${password}\n`) =>
        run(['user', ...words.split(' '), '--auth-passwords', file('passwords')], input),
      token: (words) => run(['token', ...words.split(' '), '--auth-tokens', file('tokens')], ''),
      async start(...args) {
        const own = ['--context', file('nats.json'), '--state', file('state'), '--pages', demoBuild.directory];
        const service = await launchService([...own, '--port', String(port), ...args]);
        started.push(service);
        return service;
      },
    });
    await Promise.all(started.map((service) => service.stop('SIGKILL')));
    await server.close();
    releasePort(port);
    rmSync(folder, { recursive: true });
  },
});

async function run(args: readonly string[], input: string): Promise<string> {
  const { code, stdout, stderr } = await runConclave(args, { input });
  if (code !== 0) throw new Error(stderr);
  return stdout.trim();
}
