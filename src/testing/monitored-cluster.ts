import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { startGuardian } from '#scripts/cluster/guardian.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { identify } from '#scripts/cluster/process.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { openCluster } from '#service/clusters/open-cluster.ts';
import { readClusters } from '#service/clusters/read-clusters.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import { newContentTotal } from '#service/guard/content-ledger.ts';
import { lockStateFolder } from '#service/state/state-folder.ts';
import type { Terminal } from '#service/terminal.ts';
import { valueOf } from './nats-home.ts';
import { temporaryFolder } from './state-folder.ts';

/** Servers `n1`, `n2`… without a configuration file, on 127.0.0.1, 127.0.0.2… with the same ports, as pods are. */
export async function startByFlags(binary: string, count: number) {
  const folder = temporaryFolder();
  const guardian = startGuardian(folder, 'keep');
  const [client, route, monitor] = [await choosePort(), await choosePort(), await choosePort()];
  onTestFinished(() => guardian.end().then(() => [client, route, monitor].forEach(releasePort)));
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const at = (n: number, port: number) => `127.0.0.${n}:${port}`;
  const routes = numbers.map((n) => `nats://${at(n, route)}`).join();
  const children = new Map<number, ReturnType<typeof spawn>>();
  const start = async (n: number) => {
    const own = `-js -n n${n} -a 127.0.0.${n} -p ${client} -m ${monitor}`;
    const shared = count === 1 ? '' : ` --cluster_name C --cluster nats://${at(n, route)} --routes ${routes}`;
    children.set(n, spawn(binary, [...(own + shared).split(' '), '-sd', join(folder, `n${n}`)], { stdio: 'ignore' }));
    guardian.watch([...children.values()].flatMap(({ pid }) => (pid === undefined ? [] : identify(pid))));
    await waitFor(async () => (await fetch(`http://${at(n, monitor)}/healthz`)).ok, { what: `n${n} is healthy` });
  };
  await Promise.all(numbers.map(start));
  return {
    server: at(1, client),
    monitors: numbers.map((n) => at(n, monitor)),
    start,
    async signal(n: number, signal: NodeJS.Signals) {
      const child = children.get(n);
      if (child?.kill(signal) && signal === 'SIGKILL') await once(child, 'exit');
    },
  };
}

export function recordingTerminal() {
  const lines: string[] = [];
  const say = (text: string) => void lines.push(text);
  const terminal: Terminal = { say, warn: say, explain: ({ problem }) => say(problem) };
  return { terminal, output: () => lines.join('\n') };
}

/** Opens a cluster as the service does, until the current test ends. */
export async function serveCluster(flags: ServiceFlags, env: NodeJS.ProcessEnv = {}) {
  const { terminal, output } = recordingTerminal();
  const [setup] = valueOf(readClusters(flags, env, terminal));
  const state = valueOf(await lockStateFolder(flags.state ?? temporaryFolder(), terminal.warn));
  const cluster = await openCluster(setup, {
    state,
    label: null,
    build: 'test',
    webhook: null,
    contentTotal: newContentTotal(),
    terminal,
  });
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= cluster.stop().then(() => state.close()));
  onTestFinished(stop);
  const started = await cluster.start('');
  const { holder } = cluster;
  const servers = () => [...(holder.view?.model.servers.values() ?? [])].sort((a, b) => a.name.localeCompare(b.name));
  return { failure: started.ok ? null : started.error.problem, holder, servers, output, stop };
}
