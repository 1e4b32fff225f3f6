/** What a container engine does around `runc`: a network of its own, names, mounts and a published port. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { basename } from 'node:path';
import { pipeline } from 'node:stream';
import { outputOf, startProgram } from '#e2e/support/programs.ts';
import { afterServices } from '#e2e/support/service.ts';
import type { BuiltImage } from './image.ts';

export interface ContainerOrder {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Contents by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Files of this machine, by their path in the container. */
  readonly programs?: Readonly<Record<string, string>>;
  /** The path of the host's volume, which outlasts the container. */
  readonly volume: string;
}

const addressOf = (host: number) => `198.18.0.${host + 2}`;
const ip = (words: string) => outputOf('ip', ...words.split(' '));

/** `hosts`: the names of each. They have no route to this machine's own network. */
export async function startHosts(parent: string, { rootfs, config }: BuiltImage, hosts: readonly string[]) {
  const folder = mkdtempSync(`${parent}/conclave-`);
  const hub = basename(folder);
  await joinByBridge(hub, hosts.length);
  const names = `127.0.0.1 localhost\n${hosts.map((own, host) => `${addressOf(host)} ${own}\n`).join('')}`;
  const runc = (...args: string[]) => outputOf('runc', `--root=${folder}/runc`, ...args);
  return {
    /** As the image's user, without capabilities, on a read-only file system. */
    async run(host: number, { args = config.Entrypoint, env = {}, files, programs = {}, volume }: ContainerOrder) {
      const bundle = mkdtempSync(`${folder}/conclave-`);
      const [uid = 0, gid = 0] = config.User.split(':').map(Number);
      const written = Object.entries({ ...files, '/etc/hosts': names }).map(([path, content], at) => {
        writeFileSync(`${bundle}/${at}`, content);
        return [path, forGroup(`${bundle}/${at}`, gid, 0o440)];
      });
      mkdirSync(`${folder}/${host}`, { recursive: true });
      const mounts = [...written, ...Object.entries(programs), [volume, forGroup(`${folder}/${host}`, gid, 0o2775)]];
      await runc('spec', `--bundle=${bundle}`);
      const usual = JSON.parse(readFileSync(`${bundle}/config.json`, 'utf8')) as { mounts: { type: string }[] };
      const variables = [
        ...config.Env.filter((one) => !(one.split('=')[0]! in env)),
        ...Object.entries(env).map((pair) => pair.join('=')),
      ];
      const network = { type: 'network', path: `/run/netns/${hub}-${host}` };
      const spec = {
        ...usual,
        root: { path: rootfs, readonly: true },
        process: { args, env: variables, cwd: '/', user: { uid, gid }, capabilities: {}, noNewPrivileges: true },
        mounts: [
          ...usual.mounts.filter(({ type }) => type !== 'cgroup'),
          ...mounts.map(([destination, source]) => ({ destination, source, type: 'bind', options: ['bind'] })),
        ],
        linux: { namespaces: [network, ...['pid', 'ipc', 'uts', 'mount'].map((type) => ({ type }))] },
      };
      writeFileSync(`${bundle}/config.json`, JSON.stringify(spec));
      const id = basename(bundle);
      const running = startProgram('runc', [`--root=${folder}/runc`, 'run', `--bundle=${bundle}`, id]);
      afterServices(() => runc('delete', '--force', id).catch(() => undefined));
      return {
        ...running,
        exec: (...command: string[]) => runc('exec', id, ...command),
        signal: (name: string) => runc('kill', id, name),
        stop: (name = 'TERM') => runc('kill', id, name).then(() => running.exited),
      };
    },
    status: (host: number, rest: string) =>
      outputOf(
        'ip',
        'netns',
        'exec',
        hub,
        process.execPath,
        '-e',
        `fetch('http://${addressOf(host)}:${rest}').then((r) => console.log('' + r.status), () => {})`,
      ),
    /** On this machine's loopback. It reaches the host's own address, and not its loopback. */
    async publish(host: number, port: number) {
      const relay = `exec 3<>/dev/tcp/${addressOf(host)}/${port} 4<&0; cat <&4 >&3 & exec cat <&3`;
      const server = createServer((socket) => {
        const { stdin, stdout } = spawn('ip', ['netns', 'exec', hub, 'bash', '-c', relay]);
        pipeline(socket, stdin, () => undefined);
        pipeline(stdout, socket, () => socket.destroy());
      });
      await once(server.listen(port, '127.0.0.1'), 'listening');
      afterServices(() => server.close());
    },
  };
}

/** As Kubernetes leaves a volume for `fsGroup`. */
function forGroup(path: string, gid: number, mode: number): string {
  chownSync(path, 0, gid);
  chmodSync(path, mode);
  return path;
}

async function joinByBridge(hub: string, count: number) {
  const spaces = Array.from({ length: count }, (_, host) => `${hub}-${host}`);
  for (const space of [hub, ...spaces]) {
    await ip(`netns add ${space}`);
    afterServices(() => ip(`netns delete ${space}`));
  }
  await ip(`-n ${hub} link add br0 up type bridge`);
  await ip(`-n ${hub} address add ${addressOf(-1)}/24 dev br0`);
  for (const [host, space] of spaces.entries()) {
    await ip(`-n ${hub} link add v${host} up master br0 type veth peer name eth0 netns ${space}`);
    await ip(`-n ${space} address add ${addressOf(host)}/24 dev eth0`);
    for (const link of ['lo', 'eth0']) await ip(`-n ${space} link set ${link} up`);
  }
}
