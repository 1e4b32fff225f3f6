import type { Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { sampleServers } from './monitoring.ts';

/** Milliseconds. */
const ackTimeout = 3_000;
const logins = ['orders', 'app'] as const;

interface Stream {
  /** `account/stream`, as the page names it. */
  readonly id: string;
  readonly login: (typeof logins)[number];
  /** A subject that the stream stores; `null` for a mirror or a stream that only has sources. */
  readonly subject: string | null;
}

/** Mirrors and streams that only have sources have no subjects, despite the client library's types. */
function subjectOf({ subjects }: { readonly subjects?: readonly string[] }): string | null {
  return subjects?.[0]?.replace('>', 'what.if') ?? null;
}

/** The streams as listed by each account's own API. */
export async function streamsOf(cluster: Cluster): Promise<readonly Stream[]> {
  const found: Stream[] = [];
  for (const login of logins) {
    const connection = await connectAs(cluster, login);
    const manager = await connection.jetstreamManager({ timeout: 5_000 });
    for await (const { config } of manager.streams.list()) {
      found.push({ id: `${login.toUpperCase()}/${config.name}`, login, subject: subjectOf(config) });
    }
    await connection.close();
  }
  return found.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** The streams that accept no writes now: a publish is not acknowledged in time or, without subjects, there is no leader. */
export async function refusing(cluster: Cluster, streams: readonly Stream[]): Promise<readonly string[]> {
  const { streams: sampled } = await sampleServers(cluster);
  const refused: string[] = [];
  for (const login of logins) {
    const connection = await connectAs(cluster, login);
    const client = connection.jetstream();
    const own = streams.filter((stream) => stream.login === login);
    const takes = await Promise.all(
      own.map(({ id, subject }) =>
        subject === null
          ? Promise.resolve((sampled.get(id)?.leader ?? '') !== '')
          : client.publish(subject, new Uint8Array(), { timeout: ackTimeout }).then(
              () => true,
              () => false,
            ),
      ),
    );
    refused.push(...own.filter((_, index) => takes[index] !== true).map(({ id }) => id));
    await connection.close();
  }
  return refused.sort();
}
