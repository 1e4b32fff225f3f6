import { existsSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { startCluster, type Cluster } from './cluster.ts';
import type { Gatewayz, Jsz, Leafz, Varz } from './monitoring.ts';
import { isRunning } from './process.ts';
import { request, type ApiReply } from './request.ts';
import { readState, stateFile } from './state.ts';
import { waitFor } from './wait.ts';

interface StreamInfo extends ApiReply {
  cluster: { name: string; leader: string; replicas?: { name: string }[] };
}

describe('a super-cluster', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    const { path: binary } = await ensureNatsServer({ line: newestLine });
    cluster = await startCluster({ binary, topology: 'super' });
    await cluster.waitUntilHealthy();
  }, 120_000);
  afterAll(() => cluster.dispose());

  const namesOf = (clusterName: string) =>
    cluster.servers.filter((server) => server.cluster === clusterName).map((server) => server.name);

  /** Names of the peers that the meta leader reports as current. */
  const currentMembers = async () => {
    const leader = await cluster.waitForMetaLeader();
    const others = ((await cluster.monitor(leader, '/jsz')) as Jsz).meta_cluster!.replicas!;
    return [leader, ...others.filter((one) => one.current && one.name !== leader).map((one) => one.name)].sort();
  };

  /** @param at the server to query */
  const asApp = (at: string, subject: string, body?: unknown) =>
    request(cluster.server(at).clientPort, cluster.logins.app, subject, body);

  /**
   * Creates a stream. The meta leader places replicas only on servers that have reported their storage, which happens
   * some time after they join.
   */
  const createStream = (config: { name: string; placement?: object; num_replicas: number }) =>
    waitFor(
      async () => {
        const reply = (await asApp('n1-c1', `$JS.API.STREAM.CREATE.${config.name}`, config)) as StreamInfo;
        return reply.error === undefined ? reply : undefined;
      },
      { what: `${config.name} is created` },
    );

  const copiesOf = ({ cluster: { leader, replicas = [] } }: StreamInfo) =>
    [leader, ...replicas.map(({ name }) => name)].sort();

  const six = ['n1-c1', 'n1-c2', 'n2-c1', 'n2-c2', 'n3-c1', 'n3-c2'];

  test('every server has a gateway to the other cluster', async () => {
    for (const name of six) {
      const other = name.endsWith('c1') ? 'c2' : 'c1';
      await waitFor(
        async () =>
          Object.keys(((await cluster.monitor(name, '/gatewayz')) as Gatewayz).outbound_gateways ?? {}).includes(other),
        { what: `${name} has a gateway to ${other}` },
      );
    }
  });

  test('the six servers of both clusters form one meta group, without the leaf node', async () => {
    await waitFor(async () => (await currentMembers()).join() === six.join(), { what: 'six current members' });
    const leaf = (await cluster.monitor('leaf1', '/jsz')) as Jsz;
    expect(leaf.meta_cluster).toBeUndefined();
    expect(leaf.config.domain).toBe('edge1');
  });

  test('the leaf node is visible from its hub cluster, including through a system request', async () => {
    const hung = async () => {
      const replies = await Promise.all(namesOf('c1').map((name) => cluster.monitor(name, '/leafz') as Promise<Leafz>));
      return replies.flatMap((reply) => reply.leafs ?? []).map(({ name, account }) => `${name} ${account}`);
    };
    await waitFor(async () => (await hung()).sort().join() === 'leaf1 $SYS,leaf1 APP', {
      what: 'both leaf connections',
    });
    const { clientPort } = cluster.server('n2-c2');
    const id = ((await cluster.monitor('leaf1', '/varz')) as Varz).server_id;
    const reply = await waitFor(() => request(clientPort, cluster.logins.admin, `$SYS.REQ.SERVER.${id}.JSZ`), {
      what: 'the leaf node answers across the gateway',
    });
    expect(reply).toMatchObject({ server: { name: 'leaf1', domain: 'edge1' } });
  });

  test.each(['c1', 'c2'])('a stream placed in %s has replicas only there', async (clusterName) => {
    const info = await createStream({
      name: `IN_${clusterName}`,
      num_replicas: 3,
      placement: { cluster: clusterName },
    });
    expect(info.cluster.name).toBe(clusterName);
    expect(copiesOf(info)).toEqual(namesOf(clusterName));
  });

  test('a stream on the leaf node is distinct from one of the same name in the clusters', async () => {
    await createStream({ name: 'SAME', num_replicas: 1 });
    const missing = await asApp('leaf1', '$JS.API.STREAM.INFO.SAME');
    expect(missing).toMatchObject({ error: { err_code: 10059 } });
    expect(await asApp('n2-c1', '$JS.edge1.API.INFO')).toHaveProperty('domain', 'edge1');
  });

  test('kill, start, add and remove work on servers of either cluster and on the leaf node', async () => {
    await cluster.kill('n3-c2');
    await cluster.start('n3-c2');
    await cluster.add('n4-c2');
    await waitFor(async () => (await currentMembers()).includes('n4-c2'), { what: 'n4-c2 is a current member' });
    expect(await cluster.monitor('n4-c2', '/varz')).toHaveProperty('cluster.name', 'c2');
    await cluster.remove('n4-c2');
    await waitFor(async () => (await currentMembers()).join() === six.join(), { what: 'the six are left' });
    await cluster.remove('leaf1');
    await cluster.add('leaf1');
    expect((await cluster.status()).servers.map((server) => server.state)).toEqual(Array(7).fill('running'));
    await expect(cluster.add('n4')).rejects.toThrow('named like n4-c1');
  });

  test('dispose leaves no process and no folder', async () => {
    const processes = readState(stateFile(cluster.dir))?.servers.flatMap((server) => server.process ?? []) ?? [];
    expect(processes.map(isRunning)).toEqual(Array(7).fill(true));
    await cluster.dispose();
    expect(processes.some(isRunning)).toBe(false);
    expect(existsSync(cluster.dir)).toBe(false);
  });
});

test('a leaf node is healthy only once it is connected to its hub', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, topology: 'single' });
  onTestFinished(() => cluster.dispose());
  await cluster.restart('hub');
  await cluster.waitUntilHealthy();
  expect(await cluster.monitor('leaf1', '/leafz')).toMatchObject({ leafnodes: 2 });
});
