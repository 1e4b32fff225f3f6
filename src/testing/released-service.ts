import { chmodSync, cpSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { readCommandLine } from '#service/command-line.ts';
import { readSetup } from '#service/read-setup.ts';
import { startService } from '#service/start-service.ts';
import type { LogFacts, Terminal } from '#service/terminal.ts';
import type { ScriptedCluster } from './scripted-server/cluster.ts';
import { startScriptedServer } from './scripted-server/scripted-server.ts';
import { openServicePage } from './service-page.ts';
import { temporaryFolder } from './state-folder.ts';

export const login = { user: 'admin', password: 'of-this-test' };

/** Waits until each of `expected` matches some row. */
export async function expectRows(rows: () => readonly unknown[], ...expected: readonly object[]): Promise<void> {
  const matches = (row: unknown, one: object) => {
    try {
      expect(row).toMatchObject(one);
      return true;
    } catch {
      return false;
    }
  };
  const missing = () => expected.filter((one) => !rows().some((row) => matches(row, one)));
  expect(expected).not.toEqual([]);
  await expect.poll(missing, { timeout: 60_000 }).toEqual([]);
}

/** Git keeps neither modes nor times, and a sign-in is as old as its file. */
export function copyOfRelease(path: string, writtenAt: Date): string {
  const folder = temporaryFolder();
  cpSync(path, folder, { recursive: true });
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    chmodSync(join(folder, name), 0o700);
    utimesSync(join(folder, name), writtenAt, writtenAt);
  }
  return folder;
}

export async function urlOf(cluster: ScriptedCluster): Promise<string> {
  const server = await startScriptedServer({ cluster, login });
  onTestFinished(() => server.close());
  // The cause of the advice that was accepted in the second release.
  const lazySync = '"jetstream":{"config":{"sync_interval":120000000000}},';
  const spoiler = (text: string) => text.replace('"config_digest"', `${lazySync}$&`);
  server.switches.spoil.push({ pattern: '$SYS.REQ.SERVER.*.VARZ', spoiler });
  return server.urls[0]!;
}

/** Starts these clusters, and returns the arguments that name each by its label. */
export async function contexts(folder: string, clusters: Record<string, ScriptedCluster>): Promise<readonly string[]> {
  const args = [];
  for (const [label, cluster] of Object.entries(clusters)) {
    const file = join(folder, `${label}.json`);
    writeFileSync(file, JSON.stringify({ url: await urlOf(cluster), ...login }), { mode: 0o600 });
    args.push(`--context=${file}`);
  }
  return args;
}

/** Today's service with the people of a release's copy in `folder`, until the test ends. */
export async function serve(folder: string, args: readonly string[], env: NodeJS.ProcessEnv, log?: Terminal) {
  const pagesFolder = temporaryFolder();
  writeFileSync(join(pagesFolder, 'index.html'), '<head>');
  writeFileSync(join(pagesFolder, 'main.js'), 'today');
  const warnings: unknown[] = [];
  const warn = (text: unknown, facts?: LogFacts) => {
    if (!['incident', 'refusal', 'connection'].includes(facts?.event ?? '')) warnings.push(text);
  };
  const terminal = log ?? { say: () => undefined, warn, explain: warn };
  const line = readCommandLine([
    ...args,
    ...['passwords', 'tokens', 'roles'].map((name) => `--auth-${name}=${join(folder, name)}`),
    '--auth-header=X-Forwarded-Email',
    '--auth-groups-header=X-Forwarded-Groups',
    '--proxy-from=127.0.0.1',
    '--port=0',
  ]);
  const setup = line.ok ? readSetup(line.value, env, { build: 'today', pagesFolder }, terminal) : line;
  const started = setup.ok ? await startService(setup.value, terminal) : setup;
  if (!started.ok) throw new Error(started.error.problem);
  const { url, port, stateFolder } = started.value;
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= started.value.stop());
  onTestFinished(stop);
  const open = (label: string, headers: Record<string, string>, query = '') =>
    openServicePage(`${url}/clusters/${label}/engine?build=today${query}`, headers, onTestFinished);
  const ask = (method: string, path: string, headers: Record<string, string>, body: string | null = null) =>
    fetch(`${url}/clusters/prod${path}`, { method, body, headers: { origin: url, ...headers } });
  const signIn = async (body: string, type = 'text/plain', query = '') => {
    const { headers } = await ask('POST', `/session${query}`, { 'content-type': type }, body);
    return { cookie: headers.get('set-cookie')?.split(';')[0] ?? '' };
  };
  return {
    stateFolder,
    stop,
    warnings,
    open,
    ask,
    signIn,
    withPassword: (name: string, password: string) =>
      signIn(JSON.stringify({ kind: 'password', name, password }), 'application/json'),
    cookie: (value: string, kind = '') => ({ cookie: `conclave-${port}${kind}=${value}` }),
    /** The name, the role and the account with which these headers open a cluster. */
    who: async (headers: Record<string, string>, query = '', label = 'prod') => {
      const { person } = await open(label, headers, query);
      return [person?.name, person?.role, person?.account].join(' ').trim();
    },
  };
}

export const proxied = (name: string, groups: string) => ({ 'x-forwarded-email': name, 'x-forwarded-groups': groups });

/** The released bodies of a webhook, in which the texts of the `varying` fields may be any. */
export function bodiesExcept(text: string, ...varying: readonly string[]): readonly object[] {
  const revive = (key: string, value: unknown): unknown => (varying.includes(key) ? expect.any(String) : value);
  return (JSON.parse(text, revive) as object[]).flat();
}
