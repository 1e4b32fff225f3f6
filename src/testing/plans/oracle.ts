/** Reads what the servers hold, without any of Conclave's code: replicas by HTTP, and messages as a client. */
import { setTimeout as sleep } from 'node:timers/promises';
import { idOf } from './application.ts';
import type { Settings } from './case.ts';
import type { Reading, Replica } from './evidence.ts';
import { streamNotFound, type PlanWorld } from './world.ts';

interface Jsz {
  readonly account_details?: readonly { readonly stream_detail?: readonly StreamDetail[] }[];
}

interface StreamDetail {
  readonly name: string;
  readonly state: { readonly messages: number; readonly first_seq: number; readonly last_seq: number };
  readonly consumer_detail?: readonly {
    readonly name: string;
    readonly delivered: { readonly stream_seq: number };
    readonly num_ack_pending: number;
  }[];
}

interface StreamInfo {
  readonly config: Settings;
  readonly state: StreamDetail['state'];
  readonly cluster: { readonly leader?: string; readonly replicas?: readonly { readonly name: string }[] };
}

const missing = { messages: 0, firstSeq: 0, lastSeq: 0, consumers: [] };
const noMessage = 10037;
/** The cases that ask within this time share one request to each server (ms). */
const gatherFor = 500;

export class Oracle {
  #next: Promise<readonly (Replica & { readonly stream: string })[]> | null = null;
  /** By stream. The messages are read again only if a replica's figures have changed. */
  readonly #read = new Map<string, { readonly figures: string; readonly ids: readonly number[] }>();

  constructor(private readonly world: PlanWorld) {}

  /** From requests that are sent after the call. */
  async replicas(name: string): Promise<readonly Replica[]> {
    this.#next ??= sleep(gatherFor).then(() => {
      this.#next = null;
      return this.#monitor();
    });
    return (await this.#next).filter(({ stream }) => stream === name);
  }

  /** A stream that has taken over from another is named after it: `P0001_NEW` has the subjects `P0001.*`. */
  async read(name: string): Promise<Reading> {
    const replicas = await this.replicas(name);
    const unread = (error: unknown) => ({ config: null, ids: [], replicas, failure: String(error) });
    return this.#asClient(name, replicas).catch(unread);
  }

  /** A server that still lists a replica that it has given up is left out, and a peer without one is empty. */
  async #asClient(name: string, reported: readonly Replica[]): Promise<Reading> {
    const { config, state, cluster } = await this.world.api<StreamInfo>(`STREAM.INFO.${name}`, {}, streamNotFound);
    if (config === undefined) return { config: null, ids: [], replicas: [] };
    if (!cluster?.leader) throw new Error(`${name} has no leader`);
    const members = [cluster.leader, ...(cluster.replicas ?? []).map((peer) => peer.name)];
    const figures = JSON.stringify([cluster.leader, state]);
    const known = this.#read.get(name);
    const ids = known?.figures === figures ? known.ids : await this.#messages(name);
    this.#read.set(name, { figures, ids });
    const replicas = this.#running()
      .filter((server) => members.includes(server))
      .map((server) => reported.find((one) => one.server === server) ?? { ...missing, server });
    return { config, ids, replicas };
  }

  async #messages(name: string): Promise<readonly number[]> {
    const ids: number[] = [];
    for (let seq = 1; ;) {
      const { message } = await this.world.api<{ message: { seq: number; data?: string } }>(
        `STREAM.MSG.GET.${name}`,
        { seq, next_by_subj: `${name.split('_')[0]}.*` },
        noMessage,
      );
      if (message === undefined) return ids;
      // A delete marker has no body.
      if (message.data !== undefined) ids.push(idOf(atob(message.data.slice(0, 12))));
      seq = message.seq + 1;
    }
  }

  #running(): readonly string[] {
    return this.world.cluster.servers.flatMap(({ name, state }) => (state === 'running' ? [name] : []));
  }

  async #monitor() {
    const { cluster } = this.world;
    const reports = this.#running().map(async (server) => {
      const jsz = (await cluster.monitor(server, '/jsz?acc=APP&streams=true&consumers=true')) as Jsz;
      const details = (jsz.account_details ?? []).flatMap(({ stream_detail: streams }) => streams ?? []);
      return details.map(({ name, state, consumer_detail: consumers = [] }) => ({
        stream: name,
        server,
        messages: state.messages,
        firstSeq: state.first_seq,
        lastSeq: state.last_seq,
        consumers: consumers
          .map((one) => ({
            name: one.name,
            delivered: one.delivered.stream_seq,
            ackPending: one.num_ack_pending,
          }))
          .sort((a, b) => a.name.localeCompare(b.name)),
      }));
    });
    return (await Promise.all(reports)).flat();
  }
}
