import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';

/** What the servers report over HTTP at one time. Tests compare the page with this. */
export interface ClusterSample {
  /** Unix time in milliseconds, before the first request and after the last response. */
  readonly from: number;
  readonly to: number;
  /** Keyed by `account/stream`, as reported by the stream's leader. */
  readonly streams: ReadonlyMap<string, SampledStream>;
}

export interface SampledStream {
  readonly messages: number;
  readonly lastSeq: number;
  readonly leader: string;
  /** The last sequence that each replica reports for itself. */
  readonly copies: ReadonlyMap<string, number>;
}

interface Jsz {
  readonly account_details?: readonly {
    readonly name: string;
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly cluster?: { readonly leader?: string };
      readonly state: { readonly messages: number; readonly last_seq: number };
    }[];
  }[];
}

/** Milliseconds: a server may be slow on a busy machine. */
const slow = 10_000;
/** Milliseconds after which a server is assumed to be frozen during continuous sampling. */
const frozen = 2_000;

/** Queries every running server. */
export async function sampleServers(cluster: Cluster, timeoutMs = slow): Promise<ClusterSample> {
  const from = Date.now();
  const names = cluster.servers.filter((server) => server.state === 'running').map((server) => server.name);
  const replies = await Promise.all(
    names.map(async (name) => ({ name, jsz: (await cluster.monitor(name, '/jsz?streams=true', timeoutMs)) as Jsz })),
  );
  const to = Date.now();
  const streams = new Map<string, { messages: number; lastSeq: number; leader: string; copies: Map<string, number> }>();
  for (const { name, jsz } of replies) {
    for (const account of jsz.account_details ?? []) {
      for (const detail of account.stream_detail ?? []) {
        const key = `${account.name}/${detail.name}`;
        const entry = streams.get(key) ?? { messages: 0, lastSeq: 0, leader: '', copies: new Map<string, number>() };
        entry.copies.set(name, detail.state.last_seq);
        if (detail.cluster?.leader === name) {
          Object.assign(entry, { messages: detail.state.messages, lastSeq: detail.state.last_seq, leader: name });
        }
        streams.set(key, entry);
      }
    }
  }
  return { from, to, streams };
}

/**
 * Samples continuously until stopped. Drops samples that time out because a server was frozen. Without a pause between
 * samples, this keeps a core busy.
 */
export function keepSampling(cluster: Cluster, pauseMs = 0) {
  const samples: ClusterSample[] = [];
  const failures: unknown[] = [];
  const stopping = new AbortController();
  const sample = async () => {
    try {
      samples.push(await sampleServers(cluster, frozen));
    } catch (error) {
      if (!isTimeout(error)) failures.push(error);
    }
  };
  const done = (async () => {
    while (!stopping.signal.aborted) {
      await sample();
      await pause(pauseMs);
    }
  })();
  return {
    samples,
    stop: async () => {
      stopping.abort();
      await done;
      if (failures.length > 0) throw new Error('the servers could not be sampled', { cause: failures[0] });
    },
  };
}

const isTimeout = (error: unknown) => error instanceof Error && error.name === 'TimeoutError';

/** The leader of a stream (for R1, the server that holds it), as reported over HTTP. */
export async function holderOf(cluster: Cluster, account: string, stream: string): Promise<string> {
  const { streams } = await sampleServers(cluster);
  const leader = streams.get(`${account}/${stream}`)?.leader ?? '';
  if (leader === '') throw new Error(`no server leads ${stream}`);
  return leader;
}
