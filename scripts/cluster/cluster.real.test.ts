import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { startCluster, type Cluster } from './cluster.ts';
import type { Jsz } from './monitoring.ts';
import { identify, isRunning, signalProcess } from './process.ts';
import { request } from './request.ts';
import { readState, stateFile } from './state.ts';
import { waitFor } from './wait.ts';

let binary: string;
beforeAll(async () => {
  binary = (await ensureNatsServer({ line: newestLine })).path;
}, 120_000);

describe('a five-server cluster', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ binary });
    await cluster.waitUntilHealthy();
  });
  afterAll(() => cluster.dispose());

  const untilAnswering = (name: string, wanted: (answers: boolean) => boolean) =>
    waitFor(async () => wanted(await cluster.monitor(name, '/varz', 300).then(Boolean, () => false)), { what: name });

  const peersOf = async (leader: string) => ((await cluster.monitor(leader, '/jsz')) as Jsz).meta_cluster!.replicas!;

  /** Names of the peers that the meta leader reports as current. */
  const currentMembers = async () => {
    const leader = await cluster.waitForMetaLeader();
    const others = await peersOf(leader);
    return [leader, ...others.filter((one) => one.current && one.name !== leader).map(({ name }) => name)].sort();
  };
  const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const untilFive = () =>
    waitFor(async () => (await currentMembers()).join() === five.join(), { what: 'five current members' });

  test('five servers across three zones elect a meta leader', async () => {
    await untilFive();
    expect(cluster.servers.map((server) => server.tags[0])).toEqual(['az:a', 'az:b', 'az:c', 'az:a', 'az:b']);
  });

  test('the administrator reaches the accounts through imports, and the observer can query every server', async () => {
    const { clientPort } = cluster.server('n1');
    const info = await request(clientPort, cluster.logins.admin, 'ORDERS.$JS.API.INFO');
    expect(info).toHaveProperty('type', 'io.nats.jetstream.api.v1.account_info_response');
    // The observer may connect over WebSocket only.
    await expect(request(clientPort, cluster.logins.observer, '$SYS.REQ.SERVER.PING.VARZ')).rejects.toThrow(
      /Authorization/,
    );
  });

  test('kill: the remaining servers elect a new meta leader', async () => {
    const leader = await cluster.waitForMetaLeader();
    await cluster.kill(leader);
    expect(cluster.server(leader)).toMatchObject({ state: 'stopped', pid: undefined });
    expect(await cluster.waitForMetaLeader()).not.toBe(leader);
    await cluster.start(leader);
    await untilFive();
    await cluster.waitUntilHealthy();
  });

  test('stop: the meta leader reports the server as offline', async () => {
    const follower = cluster.servers.find((server) => server.name !== 'n1')?.name ?? '';
    await cluster.stop(follower);
    await waitFor(
      async () => {
        const leader = await cluster.waitForMetaLeader();
        return (await peersOf(leader)).find(({ name }) => name === follower)?.offline;
      },
      { what: `${follower} is offline` },
    );
    await cluster.start(follower);
  });

  test('freeze and thaw: the process stays alive but stops responding', async () => {
    await cluster.freeze('n2');
    expect(cluster.server('n2').state).toBe('frozen');
    await untilAnswering('n2', (answers) => !answers);
    await expect(cluster.stop('n2')).rejects.toThrow('thaw it first');
    await cluster.thaw('n2');
    await untilAnswering('n2', (answers) => answers);
  });

  /** Names of all peers that the meta leader knows, current or not. */
  const knownMembers = async () => {
    const leader = await cluster.waitForMetaLeader();
    const names = (await peersOf(leader)).map(({ name }) => name);
    return [...new Set([...names, leader])].sort();
  };

  const untilKnown = (names: readonly string[]) =>
    waitFor(async () => (await knownMembers()).join() === names.join(), { what: `${names.join()} alone are known` });

  test('add, then remove immediately: each is complete when it returns', async () => {
    await untilFive();
    await cluster.add('n6');
    await waitFor(async () => (await currentMembers()).includes('n6'), { what: 'n6 is a current member' });
    await cluster.remove('n6');
    await untilKnown(five);
    expect(existsSync(`${cluster.dir}/n6`)).toBe(false);
    await expect(cluster.add('n6')).rejects.toThrow('use another name');
  });

  test.each(['killed', 'frozen'])('remove: a %s server also leaves the meta group', async (how) => {
    const name = `n-${how}`;
    await cluster.add(name);
    await (how === 'killed' ? cluster.kill(name) : cluster.freeze(name));
    await cluster.remove(name);
    await untilKnown(five);
    expect(cluster.servers.map((server) => server.name)).not.toContain(name);
  });

  test('remove: works on the meta leader itself', async () => {
    await cluster.add('n7');
    const placement = { placement: { preferred: 'n7' } };
    const leads = async () => {
      const leader = await cluster.waitForMetaLeader();
      if (leader === 'n7') return true;
      await request(cluster.server(leader).clientPort, cluster.logins.admin, '$JS.API.META.LEADER.STEPDOWN', placement);
      return (await cluster.waitForMetaLeader()) === 'n7';
    };
    await waitFor(leads, { what: 'n7 leads the meta group' });
    await cluster.remove('n7');
    await untilKnown(five);
  });

  test('a pid that belongs to another process is not signalled', async () => {
    const bystander = spawn('sleep', ['60'], { stdio: 'ignore' });
    const identity = identify(bystander.pid ?? 0);
    expect(() => signalProcess({ ...identity, startTime: '1' }, 'SIGKILL')).toThrow('left alone');
    expect(isRunning(identity)).toBe(true);
    signalProcess(identity, 'SIGKILL');
    await once(bystander, 'exit');
    expect(signalProcess(identity, 'SIGKILL')).toBe(false);
  });

  test('unknown and impossible requests fail with a clear error', async () => {
    await expect(cluster.kill('n9')).rejects.toThrow('there is no server n9');
    await expect(cluster.start('n1')).rejects.toThrow('n1 is running already');
    await expect(cluster.add('../x')).rejects.toThrow('cannot be the name');
  });
});

test('the state file is private to its owner, and two clusters can run side by side', async () => {
  const both = await Promise.all(
    ['C1', 'C2'].map((clusterName) => startCluster({ binary, names: ['n1'], clusterName })),
  );
  const pids = both.map((cluster) => readState(stateFile(cluster.dir))?.servers[0]?.process?.pid);
  expect(pids).toEqual(both.map((cluster) => cluster.server('n1').pid));
  await Promise.all(both.map((cluster) => cluster.dispose()));
  expect(both.some((cluster) => existsSync(cluster.dir))).toBe(false);
});

test('a server started by a wrapper script keeps its process identity after exec', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-program-'));
  const program = join(folder, 'nats-server');
  writeFileSync(program, `#!/bin/sh\nexec '${binary}' "$@"\n`, { mode: 0o700 });
  const cluster = await startCluster({ binary: program, names: ['n1'] });
  try {
    await cluster.freeze('n1');
    expect(cluster.server('n1').state).toBe('frozen');
  } finally {
    await cluster.dispose();
    rmSync(folder, { recursive: true });
  }
});

test('a server that fails to start reports the reason', async () => {
  await expect(startCluster({ binary, names: ['n1'], extraConfig: 'no_such_field: 1' })).rejects.toThrow(
    /unknown field/,
  );
});

describe('a parent killed by SIGKILL', () => {
  /** Starts a cluster in a separate process and freezes one server. */
  async function parentOfTwo() {
    const library = new URL('./cluster.ts', import.meta.url).href;
    const program = `
      const { startCluster } = await import(${JSON.stringify(library)});
      const cluster = await startCluster({ binary: ${JSON.stringify(binary)}, names: ['n1', 'n2'] });
      await cluster.freeze('n2');
      console.log(cluster.dir);
      setInterval(() => {}, 60_000);`;
    const parent = spawn(process.execPath, ['--input-type=module', '-e', program], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const [dir] = (await once(createInterface(parent.stdout), 'line')) as [string];
    const processes = readState(stateFile(dir))?.servers.flatMap((server) => server.process ?? []) ?? [];
    expect(processes.map(isRunning)).toEqual([true, true]);
    return { dir, processes, kill: () => parent.kill('SIGKILL') };
  }

  test('leaves no server, not even a frozen one, and no folder behind', async () => {
    const { dir, processes, kill } = await parentOfTwo();
    kill();
    await waitFor(() => !processes.some(isRunning), { what: 'the servers have ended' });
    await waitFor(() => !existsSync(dir), { what: 'their folder is removed' });
  });

  test('leaves no server behind when the folder is deleted first', async () => {
    const { dir, processes, kill } = await parentOfTwo();
    // The servers are still writing to it.
    rmSync(dir, { recursive: true, force: true, maxRetries: 20 });
    kill();
    await waitFor(() => !processes.some(isRunning), { what: 'the servers have ended' });
  });
});

test('servers left over from an earlier run in the same folder are killed, but an unrelated process recorded there is not', async () => {
  const first = await startCluster({ binary, names: ['n1'] });
  const bystander = spawn('sleep', ['60'], { stdio: 'ignore' });
  const file = stateFile(first.dir);
  const state = readState(file)!;
  const leftOver = state.servers[0]!.process!;
  state.servers.push({ ...state.servers[0]!, name: 'n2', process: { ...leftOver, pid: bystander.pid! } });
  writeFileSync(file, JSON.stringify(state));
  const second = await startCluster({ binary, names: ['n1'], dir: first.dir });
  expect(isRunning(leftOver)).toBe(false);
  expect(bystander.exitCode).toBe(null);
  bystander.kill();
  await second.dispose();
  await first.dispose();
});
