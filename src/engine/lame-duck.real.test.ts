import '#testing/engine/websocket.ts';
import { afterEach, describe, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { newestStart } from '#domain/actions/maintenance/rolling-restart.ts';
import { domainName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import { isInLameDuck } from '#domain/cluster/model/presence.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { rollingRestart, type RollingRestart } from '#testing/maintenance.ts';

const hub = domainName('');
const extraConfig = 'lame_duck_grace_period: "12s"\nlame_duck_duration: "30s"';

describe('a server in lame duck mode that keeps responding', () => {
  const undo: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of undo.splice(0).reverse()) await end();
  });

  /** The inputs of the rolling restart checklist, as a page sees them. */
  async function watched(cluster: Cluster, at: string) {
    const page: TestPage = startTestPage();
    undo.push(() => page.close());
    const { user, password } = cluster.logins.admin;
    const answer = await page.call('connect', {
      urls: [cluster.server(at).wsUrl],
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(answer).toMatchObject({ ok: true });
    const topics = { whole: page.watch('cluster'), servers: page.watch('servers'), streams: page.watch('streams') };
    await topics.whole.until((rows) => only(rows).metas[0]?.quorum.have != null, 'the meta group');
    await topics.servers.until((rows) => rows.filter(({ started }) => started !== null).length === 3, 'three servers');
    const seen = () => {
      const { link, metas, accounts } = only(topics.whole.rows());
      return { link, metas, accounts, servers: topics.servers.rows(), streams: topics.streams.rows() };
    };
    const listOf = (since: ServerMs | null) => rollingRestart(seen(), hub, since);
    const serverOf = (name: string) => seen().servers.find((server) => server.name === name);
    return { ...topics, seen, listOf, serverOf };
  }

  const stateOf = ({ current, steps }: RollingRestart, id: string) =>
    `${String(current)} ${steps.find((step) => step.id === id)?.state ?? 'none'}`;

  it('blocks stopping the next server until it is back', async ({ skip }) => {
    const { path: binary, version } = await ensureNatsServer({ line: newestLine });
    // Older patch releases, such as Debian's, stop responding in lame duck mode.
    skip(version.localeCompare('2.15.3', 'en', { numeric: true }) < 0, `nats-server ${version}`);
    const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], extraConfig });
    undo.push(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const leader = await cluster.waitForMetaLeader();
    const early = await watched(cluster, leader);
    const since = newestStart(early.seen(), hub);
    await early.servers.until(() => stateOf(early.listOf(since), 'stop').endsWith('open'), 'the turn of the first one');
    const first = early.listOf(since).current ?? '';
    // Without clients it would exit immediately.
    for (let count = 0; count < 3; count += 1) {
      const client = await connectAs(cluster, 'app', [cluster.server(first)]);
      undo.push(() => client.close());
    }

    await cluster.lameDuck(first);
    await early.servers.until(() => stateOf(early.listOf(since), 'stop') === `${first} busy`, 'the announcement');
    const turns = new Set<string>();
    const gone = early.servers.until(
      () => {
        turns.add(stateOf(early.listOf(since), 'stop'));
        return turns.has(`${first} done`);
      },
      'its end',
      60_000,
    );
    const late = await watched(cluster, leader);
    const isReported = () => isInLameDuck(late.serverOf(first)?.presence ?? { kind: 'unknown' });
    await late.servers.until(isReported, 'the word of its peers, after the announcement');
    expect(stateOf(late.listOf(since), 'stop')).toBe(`${first} busy`);
    await gone;
    // Nothing is known while the page's own server misses a poll.
    expect([...turns].filter((turn) => !turn.endsWith('unknown'))).toEqual([`${first} busy`, `${first} done`]);
    // The process exits right after its last message, long after the announcement.
    await waitFor(() => cluster.server(first).state === 'stopped', {
      what: 'the end of its process',
      timeoutMs: 5_000,
    });

    await early.servers.until(
      () => stateOf(early.listOf(since), 'start') === `${first} open`,
      'that it may be started',
    );
    await cluster.start(first);
    const next = () => early.listOf(since);
    await early.servers.until(
      () => next().current !== first && stateOf(next(), 'stop').endsWith('open'),
      'the next turn',
    );
  }, 180_000);
});
