import './websocket.ts';
import type { JetStreamManager, NatsConnection } from 'nats.ws';
import { afterAll, beforeAll } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { Publication } from '#domain/publishing/publish.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { clientPage } from './client-page.ts';
import { operate } from './operate.ts';

export const appStream = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

export function publicationTo(subject: string, headers: Publication['headers'] = []): Publication {
  const body = new TextEncoder().encode('secret body');
  return { subject, body, headers, id: null, lastSequence: null, lastSubjectSequence: null, ttl: null };
}

/** A cluster for one suite, with an independent client of the account `APP`. */
export function writingWorld(line: Line, commands: CommandFactory) {
  let cluster: Cluster;
  let outside: NatsConnection;
  let manager: JetStreamManager;
  const operator = operate(
    line,
    () => cluster,
    () => Promise.resolve(commands),
  );
  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    outside = await connectAs(cluster, 'app');
    manager = await outside.jetstreamManager();
  });
  afterAll(async () => {
    operator.closePages();
    await outside.close();
    await cluster.dispose();
  });
  return {
    ...operator,
    outside: () => outside,
    manager: () => manager,
    create: (name: string, config: object = {}) =>
      operator.api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], allow_rollup_hdrs: true, ...config }),
    messagesIn: async (name: string) => (await manager.streams.info(name)).state.messages,
    /** A page with the account's own connection, once it knows this stream. */
    async open(name: string) {
      const { page } = await operator.connected((rows) => rows.some((row) => row.name === name));
      return clientPage(page, 'APP', cluster.logins.app);
    },
  };
}
