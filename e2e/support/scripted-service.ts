import { test } from '@playwright/test';
import { runConclave } from '#scripts/service/process.ts';
import { clientUrl, startService, type TestServiceOptions } from '#e2e/support/service.ts';
import type { Cluster } from '#e2e/support/world.ts';

/** A service with an operator's token, and a function that runs a command against it. */
export async function serveForScripts(cluster: Cluster, { args = [], ...options }: Partial<TestServiceOptions> = {}) {
  const tokens = ['--auth-tokens', test.info().outputPath('tokens')];
  const added = await runConclave(['token', 'add', 'deploy', '--role', 'operator', ...tokens]);
  const env = { CONCLAVE_TOKEN: added.stdout.trim() };
  const urls = cluster.servers.map(clientUrl);
  const service = await startService({ urls, login: cluster.logins.admin, args: [...tokens, ...args], ...options });
  const conclave = async (words: string) => {
    const { code, stdout, stderr } = await runConclave([...words.split(' '), '--service', service.url], { env });
    return { code, output: stderr + stdout };
  };
  return { service, env, conclave };
}
