import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { startGuardian } from '#scripts/cluster/guardian.ts';
import { choosePorts, releasePort } from '#scripts/cluster/ports.ts';
import { identify } from '#scripts/cluster/process.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { HelmPod } from './helm-config.ts';

/** A server with only the flags and the file that it is given: no system user, and no monitoring port. */
export class BareServer {
  process: ChildProcess | undefined;
  #log = '';

  constructor(
    readonly place: HelmPod,
    public binary: string,
    private readonly onSpawned: () => void,
  ) {}

  /** The least that runs JetStream, as flags. */
  get flags(): readonly string[] {
    const { name, dir, ports, routes } = this.place;
    const cluster = ['--cluster_name', 'C', '--cluster', url(ports.route), '--routes', routes.map(url).join()];
    const single = ['-js', '-sd', dir, '-n', name, '-a', '127.0.0.1', '-p', String(ports.client)];
    return routes.length === 0 ? single : [...single, ...cluster];
  }

  /** The same as a file, followed by `text`. */
  config(text: string): string {
    const { name, dir, ports, routes } = this.place;
    const cluster = `cluster { name: C, listen: "127.0.0.1:${ports.route}", routes: ${JSON.stringify(routes.map(url))} }`;
    return `server_name: ${name}
listen: "127.0.0.1:${ports.client}"
jetstream { store_dir: "${dir}" }
${routes.length === 0 ? '' : cluster}
${text}
`;
  }

  /** Starts or restarts it. Rejects with its log if it exits. */
  async start(config: string | null, flags: readonly string[] = []): Promise<void> {
    if (this.process?.kill('SIGTERM')) await once(this.process, 'close');
    this.#log = '';
    const args = config === null ? flags : [...flags, '--config', this.#write(config)];
    // One thread keeps 2.10 out of the race that `startup-race.ts` describes.
    const child = spawn(this.binary, args, { env: { GOMAXPROCS: '1' } });
    this.process = child;
    this.onSpawned();
    child.stderr.on('data', (chunk) => (this.#log += String(chunk)));
    const isReady = () => this.#log.includes('Server is ready');
    await waitFor(() => isReady() || child.stderr.readableEnded, { what: 'the server is ready' });
    if (!isReady()) throw new Error(this.#log);
  }

  /** Rejects with its log if it refuses. */
  async reload(config: string): Promise<void> {
    this.#write(config);
    this.#log = '';
    this.process?.kill('SIGHUP');
    await waitFor(() => /(Reloaded|Failed to reload) server configuration/.test(this.#log), { what: 'the reload' });
    if (this.#log.includes('Failed to reload')) throw new Error(this.#log);
  }

  #write(config: string): string {
    const path = `${this.place.dir}/nats.conf`;
    writeFileSync(path, config);
    return path;
  }
}

const url = (port: number) => `nats://127.0.0.1:${port}`;

/** One server or a cluster, not started yet. `atEnd` takes what stops them. */
export async function prepareBareServers(
  line: Line,
  count: number,
  atEnd: (stop: () => Promise<void>) => void,
): Promise<readonly [BareServer, ...BareServer[]]> {
  const { path } = await ensureNatsServer({ line });
  const folder = makeTemporaryFolder();
  const guardian = startGuardian(folder, 'remove');
  const all = await Promise.all(Array.from({ length: count }, () => choosePorts()));
  atEnd(async () => {
    await guardian.end();
    for (const ports of all) Object.values(ports).forEach(releasePort);
  });
  const routes = count === 1 ? [] : all.map(({ route }) => route);
  const watch = (): void =>
    guardian.watch(servers.flatMap(({ process }) => (process?.pid === undefined ? [] : identify(process.pid))));
  const servers = all.map((ports, index) => {
    const name = `n${index + 1}`;
    mkdirSync(`${folder}/${name}`);
    return new BareServer({ name, dir: `${folder}/${name}`, ports, routes }, path, watch);
  });
  const [first, ...others] = servers;
  if (first === undefined) throw new Error('no servers');
  return [first, ...others];
}
