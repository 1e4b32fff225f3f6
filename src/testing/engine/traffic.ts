import type { Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';

/** Publishes to streams, one message at a time per stream, and records which messages were acknowledged. */
export interface Writers {
  /** Number of messages acknowledged so far. */
  readonly acknowledged: () => number;
  /** Stops publishing and resolves with the acknowledged messages that are missing, as `stream/sequence`. */
  readonly lost: () => Promise<readonly string[]>;
  readonly close: () => Promise<void>;
}

interface WriterReply {
  readonly seq?: number;
  readonly error?: unknown;
  readonly message?: { readonly data?: string };
}

export async function startWriters(cluster: Cluster, streams: readonly string[], pauseMs: number): Promise<Writers> {
  const connection = await connectAs(cluster, 'app');
  const acknowledged = new Map(streams.map((name) => [name, new Map<number, string>()]));
  const state = { writing: true };

  async function ask(subject: string, body: string): Promise<WriterReply | null> {
    try {
      return (await connection.request(subject, body, { timeout: 5000 })).json<WriterReply>();
    } catch {
      return null;
    }
  }

  async function write(name: string, own: Map<number, string>): Promise<void> {
    for (let number = 0; state.writing; number += 1) {
      const text = `${name} ${String(number)} ${'x'.repeat(200)}`;
      const reply = await ask(`${name}.x`, text);
      // There is no guarantee that an unacknowledged message is stored.
      if (reply?.seq !== undefined && reply.error === undefined) own.set(reply.seq, text);
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }

  const writing = Promise.all([...acknowledged].map(([name, own]) => write(name, own)));

  /** A leader election may happen during the read, so retry until there is a response. */
  async function read(name: string, seq: number): Promise<string | null> {
    for (;;) {
      const reply = await ask(`$JS.API.STREAM.MSG.GET.${name}`, JSON.stringify({ seq }));
      if (reply?.message) return Buffer.from(reply.message.data ?? '', 'base64').toString('utf8');
      if (reply?.error !== undefined) return null;
    }
  }

  return {
    acknowledged: () => [...acknowledged.values()].reduce((sum, own) => sum + own.size, 0),
    lost: async () => {
      state.writing = false;
      await writing;
      const lost: string[] = [];
      const check = async ([name, own]: readonly [string, Map<number, string>]) => {
        for (const [seq, text] of own) if ((await read(name, seq)) !== text) lost.push(`${name}/${String(seq)}`);
      };
      await Promise.all([...acknowledged].map(check));
      return lost;
    },
    close: async () => {
      state.writing = false;
      await connection.close();
    },
  };
}
