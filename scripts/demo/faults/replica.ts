/**
 * One replica of CATALOG loses a file of messages, as after a disk error. Whether it is damaged is read from the disk, so
 * the answer is also right after a repair in Conclave and after a new start of the demo.
 */
import { copyFileSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Fault } from './faults.ts';

const [lostBlock, laterBlock] = ['2.blk', '3.blk'];

export function damagedReplica(cluster: Cluster): Fault {
  const fileOf = (server: string, file: string) =>
    join(cluster.dir, server, 'jetstream/APP/streams/CATALOG/msgs', file);
  const holders = () => cluster.servers.map(({ name }) => name).filter((name) => existsSync(fileOf(name, laterBlock)));
  const intact = () => holders().filter((name) => existsSync(fileOf(name, lostBlock)));
  // If no replica has the file, its messages were removed on purpose.
  const damaged = () => (intact().length === 0 ? [] : holders().filter((name) => !intact().includes(name)));

  /** Changes the files of a server while it is stopped. Without its index, it then reads the blocks that it finds. */
  async function whileStopped(server: string, change: () => void) {
    const wasRunning = cluster.server(server).state !== 'stopped';
    if (wasRunning) await cluster.stop(server);
    change();
    rmSync(fileOf(server, 'index.db'), { force: true });
    if (wasRunning) await cluster.start(server);
  }

  return {
    isActive: () => damaged().length > 0,
    async cause() {
      const away = cluster.servers.find(({ state }) => state !== 'running');
      if (away !== undefined)
        throw new Error(`${away.name} is ${away.state}, and this fault needs all servers running`);
      const [first] = intact();
      if (first === undefined || intact().length < 3)
        throw new Error('CATALOG no longer has three full replicas; to get them back: npm run cluster -- reset');
      const leader = await waitFor(() => leaderAt(cluster, first), { what: 'CATALOG has a leader' });
      const follower = intact().findLast((name) => name !== leader) ?? first;
      await whileStopped(follower, () => rmSync(fileOf(follower, lostBlock)));
    },
    async mend() {
      const [source = ''] = intact();
      for (const server of damaged())
        await whileStopped(server, () => copyFileSync(fileOf(source, lostBlock), fileOf(server, lostBlock)));
    },
  };
}

/** @param server one that holds a replica */
async function leaderAt(cluster: Cluster, server: string): Promise<string | undefined> {
  const { account_details: accounts } = (await cluster.monitor(server, '/jsz?acc=APP&streams=true')) as {
    account_details: { stream_detail: { name: string; cluster?: { leader?: string } }[] }[];
  };
  return accounts[0]?.stream_detail.find(({ name }) => name === 'CATALOG')?.cluster?.leader;
}
