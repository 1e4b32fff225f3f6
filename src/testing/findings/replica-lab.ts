import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';

interface Group {
  readonly leader?: string;
  readonly replicas?: readonly { readonly name: string; readonly current: boolean }[];
  readonly desired?: unknown;
}

interface Reply {
  readonly error?: { readonly description: string };
  readonly config?: object;
  readonly cluster?: Group;
}

/** Such a stream has blocks of 32 kB. */
export const smallBlocks = { max_bytes: 120_000 };

/** Creates and changes the streams of the account `APP`, through `n1`. */
export class ReplicaLab {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Repeats a request until it is accepted, as groups may be electing. */
  api(subject: string, body?: object): Promise<Reply> {
    const { clientPort } = this.#cluster.server('n1');
    const ask = async () => {
      const reply = (await request(clientPort, this.#cluster.logins.app, `$JS.API.${subject}`, body)) as Reply;
      if (reply.error) throw new Error(reply.error.description);
      return reply;
    };
    return waitFor(ask, { what: subject, intervalMs: 500, timeoutMs: 60_000 });
  }

  async create(name: string, replicas: number, tag: string | null = null, config: object = {}): Promise<void> {
    const placement = tag === null ? {} : { placement: { tags: [tag] } };
    const subjects = [`${name}.>`];
    await this.api(`STREAM.CREATE.${name}`, { name, subjects, num_replicas: replicas, ...placement, ...config });
  }

  async update(name: string, change: object): Promise<void> {
    const { config } = await this.api(`STREAM.INFO.${name}`);
    await this.api(`STREAM.UPDATE.${name}`, { ...config, ...change });
  }

  async lead(name: string, server: string): Promise<void> {
    const isLed = async () => {
      if ((await this.api(`STREAM.INFO.${name}`)).cluster?.leader === server) return true;
      const canChoose = isAtLeast(this.#cluster.version, 2, 11);
      await this.api(`STREAM.LEADER.STEPDOWN.${name}`, canChoose ? { placement: { preferred: server } } : undefined);
      return false;
    };
    await waitFor(isLed, { what: `${server} leads ${name}`, intervalMs: 500, timeoutMs: 90_000 });
  }

  /** The repair that the findings recommend: down to the leader's replica, and up again. */
  async rebuild(name: string): Promise<void> {
    for (const replicas of [1, 3]) {
      await this.update(name, { num_replicas: replicas });
      const isDone = async () => {
        const { cluster } = await this.api(`STREAM.INFO.${name}`);
        return !cluster?.desired && (cluster?.replicas?.length ?? 0) === replicas - 1;
      };
      await waitFor(isDone, { what: `${name} is R${replicas}`, intervalMs: 500, timeoutMs: 60_000 });
    }
  }

  /** The servers choose a consumer's peers, so it is created again until they are the wanted ones. */
  async consumerOn(stream: string, name: string, servers: readonly string[]): Promise<void> {
    const config = { durable_name: name, ack_policy: 'explicit', num_replicas: servers.length };
    const isPlaced = async () => {
      const { cluster } = await this.api(`CONSUMER.CREATE.${stream}.${name}`, { stream_name: stream, config });
      const peers = [cluster?.leader, ...(cluster?.replicas ?? []).map((peer) => peer.name)];
      if (servers.every((server) => peers.includes(server))) return true;
      await this.api(`CONSUMER.DELETE.${stream}.${name}`);
      return false;
    };
    await waitFor(isPlaced, { what: `${name} on ${servers.join(', ')}`, timeoutMs: 60_000 });
  }

  /** The running replica can no longer create a block. */
  blockStore(server: string, stream: string): void {
    renameSync(this.blocks(server, stream), `${this.blocks(server, stream)}.away`);
    writeFileSync(this.blocks(server, stream), '');
  }

  /** The stopped replica loses its second block of messages. */
  loseBlock(server: string, stream: string): void {
    for (const file of ['2.blk', 'index.db']) rmSync(join(this.blocks(server, stream), file));
  }

  /** The folder with the message blocks of one replica. */
  blocks(server: string, stream: string): string {
    return join(this.#cluster.dir, server, 'jetstream', 'APP', 'streams', stream, 'msgs');
  }
}
