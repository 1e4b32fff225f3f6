import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { run } from '#scripts/setup/run.ts';
import type { Cluster } from '#e2e/support/world.ts';

export interface StreamInfo {
  readonly config: {
    readonly name: string;
    readonly num_replicas: number;
    readonly max_msgs: number;
    readonly max_msgs_per_subject: number;
    readonly max_bytes: number;
    readonly max_msg_size: number;
  };
  readonly state: {
    readonly messages: number;
    readonly bytes: number;
    readonly first_seq: number;
    readonly first_ts: string;
    readonly last_seq: number;
    readonly last_ts: string;
    readonly num_subjects?: number;
    readonly num_deleted?: number;
    readonly lost?: { readonly msgs: readonly number[] | null };
    readonly consumer_count: number;
  };
  readonly cluster: { readonly leader: string; readonly replicas?: readonly { readonly name: string }[] };
  readonly mirror?: { readonly lag: number; readonly active: number };
}

export interface ConsumerInfo {
  readonly stream_name: string;
  readonly name: string;
  readonly delivered: { readonly stream_seq: number };
  readonly ack_floor: { readonly stream_seq: number };
  readonly num_pending: number;
  readonly num_ack_pending: number;
  readonly num_redelivered: number;
  readonly num_waiting: number;
}

interface ServerReport {
  readonly server: { readonly name: string };
  readonly data: Readonly<Record<'streams' | 'consumers' | 'messages' | 'bytes' | 'memory' | 'storage', number>>;
}

interface ConnectionReport {
  readonly data: {
    readonly connections: readonly Readonly<
      Record<'cid' | 'in_msgs' | 'out_msgs' | 'in_bytes' | 'out_bytes' | 'subscriptions', number>
    >[];
  };
}

/** Runs the real `nats` CLI as one of the demo's users, by default on the first server. */
export async function natsAs(cluster: Cluster, login: 'admin' | 'orders' | 'app', on = cluster.servers[0]!) {
  const { path } = await ensureNatsCli();
  const { user, password } = cluster.logins[login];
  const server = `nats://127.0.0.1:${on.clientPort}`;
  const text = async (...words: readonly string[]) => {
    const env = { NATS_URL: server, NATS_USER: user, NATS_PASSWORD: password };
    const { code, stdout, output } = await run(path, ['--no-context', ...words], { env, timeoutMs: 30_000 });
    if (code !== 0) throw new Error(`nats ${words.join(' ')}: ${output}`);
    return stdout;
  };
  const lines = async (...words: readonly string[]) => (await text(...words)).split('\n').filter(Boolean);
  const json = async <Reply>(...words: readonly string[]) => JSON.parse(await text(...words, '--json')) as Reply;
  const names = async (...words: readonly string[]) => (await json<string[] | null>(...words)) ?? [];
  /** The `Label: value` lines of a command that has no JSON output. The first of a label counts. */
  const labelled = async (...words: readonly string[]) =>
    new Map(
      [...(await text(...words)).matchAll(/^ *([^:\n]+): (.+)$/gm)]
        .map(([, label, value]) => [label!, value!] as const)
        .toReversed(),
    );
  return {
    labelled,
    lines,
    request: async <Reply>(subject: string, body = '{}') =>
      JSON.parse(await text('request', '--raw', subject, body)) as Reply,
    connections: async (name: string) =>
      (await lines('server', 'request', 'connections', '--name', name)).flatMap(
        (line) => (JSON.parse(line) as ConnectionReport).data.connections,
      ),
    buckets: (kind: 'kv' | 'object') => lines(kind, 'ls', '--names'),
    streams: async () =>
      Promise.all((await names('stream', 'ls', '--all')).map((name) => json<StreamInfo>('stream', 'info', name))),
    consumers: async (stream: string) =>
      Promise.all(
        (await names('consumer', 'ls', stream)).map((name) => json<ConsumerInfo>('consumer', 'info', stream, name)),
      ),
    servers: async () =>
      (await lines('server', 'request', 'jetstream')).map((line) => JSON.parse(line) as ServerReport),
  };
}
