import type { Msg } from 'nats.ws';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';

export const second = 1e9;

/** `metadata` with these `io.nats.monitor.*` settings. */
export function monitor(settings: Readonly<Record<string, string>>) {
  const entries = Object.entries(settings).map(([name, value]) => [`io.nats.monitor.${name}`, value] as const);
  return { metadata: Object.fromEntries(entries) };
}

/** An application, by default in the account APP. Each stream has its name as its subject, and its consumer is `worker`. */
export async function workClient(cluster: Cluster, replicas: number, login: LoginName = 'app') {
  const connection = await connectAs(cluster, login);
  const timers = new Set<NodeJS.Timeout>();

  async function request(subject: string, body: object | string): Promise<Readonly<Record<string, unknown>>> {
    const payload = typeof body === 'string' ? body : JSON.stringify(body);
    const reply = (await connection.request(subject, payload, { timeout: 20_000 })).json<Record<string, unknown>>();
    if (reply['error']) throw new Error(`${subject}: ${JSON.stringify(reply['error'])}`);
    return reply;
  }
  const api = (subject: string, body: object | string = '') => request(`$JS.API.${subject}`, body);

  return {
    connection,
    request,
    api,
    stream: (name: string, config: object = {}) => {
      const subjects = 'mirror' in config || 'sources' in config ? [] : [name];
      return api(`STREAM.CREATE.${name}`, { name, subjects, num_replicas: replicas, ...config });
    },
    edit: async (name: string, change: object) => {
      const { config } = await api(`STREAM.INFO.${name}`);
      return api(`STREAM.UPDATE.${name}`, { ...(config as object), ...change });
    },
    consumer: (stream: string, config: object = {}) =>
      api(`CONSUMER.CREATE.${stream}.worker`, {
        stream_name: stream,
        config: { durable_name: 'worker', ack_policy: 'explicit', ...config },
      }),
    publish: async (subject: string, count: number, body = 'x') => {
      for (let sent = 0; sent < count; sent++) await request(subject, body);
    },
    /** Sends one pull request that lasts for the whole test. */
    pull: (stream: string, batch: number, handle: (message: Msg) => void, options: object = {}) => {
      const reply = `pulled.${stream}.${crypto.randomUUID()}`;
      connection.subscribe(reply, {
        callback: (_, message) => {
          // A status has no reply subject.
          if (message.reply) handle(message);
        },
      });
      const body = JSON.stringify({ batch, expires: 600 * second, ...options });
      connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${stream}.worker`, body, { reply });
    },
    /** Repeats until the returned function is called. */
    every: (ms: number, act: () => void) => {
      const timer = setInterval(act, ms);
      timers.add(timer);
      return () => clearInterval(timer);
    },
    close: () => {
      for (const timer of timers) clearInterval(timer);
      return connection.close();
    },
  };
}

export type WorkClient = Awaited<ReturnType<typeof workClient>>;
