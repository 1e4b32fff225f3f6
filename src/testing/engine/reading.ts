import { headers as natsHeaders, type JetStreamPublishOptions, type NatsConnection } from 'nats.ws';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { AccountQueries, AccountQueryName } from '#contract/contract.ts';
import type { PageRequest } from '#domain/messages/reading/messages.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { operate } from './operate.ts';
import type { TestPage } from './test-page.ts';

export const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

export const everything = (name: string): PageRequest => ({
  ...{ stream: keyOf(name), order: 'oldest' },
  ...{ from: null, filter: '', limit: 50 },
});

/** `DIRECT` allows batched direct gets; `LEADER` can be read only from its leader. Both have the same messages. */
export const numberedStreams = ['DIRECT', 'LEADER'] as const;
const deleted = [5, 6, 7, 100];

/** The sequences that a numbered stream holds. */
export const presentUpTo = (last: number) =>
  Array.from({ length: last }, (_, index) => index + 1).filter((seq) => !deleted.includes(seq));

/** Runs an account query that must succeed. */
export async function ask<Name extends AccountQueryName>(
  page: TestPage,
  name: Name,
  args: AccountQueries[Name]['args'],
) {
  const reported = await page.call('accountQuery', { name, args });
  if (!reported.ok) throw new Error(reported.error.code);
  if (!reported.value.ok) throw new Error(JSON.stringify(reported.value.error));
  return reported.value.value as AccountQueries[Name]['value'];
}

/** Gives the enclosing tests three servers, and the means to fill and read streams of the account `APP`. */
export function readingCluster(line: Line, commands: Parameters<typeof operate>[2]) {
  let cluster: Cluster;
  let app: NatsConnection;
  const operator = operate(line, () => cluster, commands);
  const { ask: askAccount, api, copies, connected } = operator;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    app = await connectAs(cluster, 'app');
  });
  afterEach(operator.closePages);
  afterAll(async () => {
    await app.close();
    await cluster.dispose();
  });

  /** A subject takes a moment to propagate after its stream is created; until then, a publish has no responders. */
  async function publish(subject: string, body?: string | Uint8Array, options: Partial<JetStreamPublishOptions> = {}) {
    await app.jetstream({ checkAPI: false }).publish(subject, body, { ...retryingPublishOptions, ...options });
  }

  /** Reads can go to any replica, and followers apply a write shortly after the leader acknowledges it. */
  async function waitUntilInSync(name: string, replicas: number, messages: number) {
    const areInSync = async () => {
      const held = await copies(name);
      return held.length === replicas && held.every((one) => one.messages === messages);
    };
    await waitFor(areInSync, { what: `in-sync replicas of ${name}` });
  }

  /** Each body is its sequence, every tenth message is under `ten`, and message 20 has headers like a direct get's. */
  async function fillNumbered(name: (typeof numberedStreams)[number], last: number) {
    const replicas = name === 'DIRECT' ? 3 : 1;
    const place = { num_replicas: replicas, allow_direct: name === 'DIRECT' };
    await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], ...place });
    const headers = natsHeaders();
    headers.append('Nats-Sequence', '9');
    headers.append('nats-sequence', '8');
    for (let seq = 1; seq <= last; seq += 1) {
      const subject = `${name}.${seq % 10 === 0 ? 'ten' : 'other'}.${String(seq)}`;
      await publish(subject, String(seq), seq === 20 ? { headers } : {});
    }
    // A repeated delete returns an error, but the message is gone either way.
    const areGone = async () => {
      for (const seq of deleted) await askAccount(`$JS.API.STREAM.MSG.DELETE.${name}`, { seq });
      const reported = (await askAccount(`$JS.API.STREAM.INFO.${name}`)) as { state?: { num_deleted?: number } };
      return reported.state?.num_deleted === deleted.length;
    };
    await waitFor(areGone, { what: `the end of messages of ${name}` });
    await waitUntilInSync(name, replicas, last - deleted.length);
  }

  /** Opens a page that accesses the account through the prefix or over an account connection. */
  async function pageOf(over: 'prefix' | 'connection'): Promise<TestPage> {
    const { page } = await connected((rows) => rows.length >= numberedStreams.length);
    if (over === 'connection') {
      const { user, password } = cluster.logins.app;
      const login = {
        account: accountId('APP'),
        urls: cluster.servers.map(({ wsUrl }) => wsUrl),
        credentials: { kind: 'password' as const, user, password },
        inboxPrefix: null,
      };
      expect(await page.call('connectAccount', login)).toMatchObject({ ok: true });
    }
    return page;
  }

  return {
    ...{ askAccount, api, copies, connected, publish, waitUntilInSync, fillNumbered, pageOf },
    cluster: () => cluster,
    app: () => app,
  };
}
