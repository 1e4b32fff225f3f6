import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Evacuation, EvacuationRequest } from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { domainName, serverName, type ServerName } from '#domain/base/ids.ts';
import { memoryLocks } from '#testing/engine/locks.ts';
import { operate } from '#testing/engine/operate.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { startPublishers } from '#testing/traffic.ts';
import { createCommands } from './create-commands.ts';

/** Number of streams. */
const size = 12;
const hub = domainName('');

/** The response of a server's monitoring port, which is independent of the code under test. */
interface Jsz {
  readonly streams: number;
  readonly consumers: number;
  readonly meta_cluster?: { readonly leader?: string };
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly cluster?: { readonly leader?: string };
    }[];
  }[];
}

describeLines('2.14', '2.10')('evacuating one of five %s servers', (line) => {
  let cluster: Cluster;
  const pages: TestPage[] = [];
  const locks = memoryLocks();
  const commands = () => Promise.resolve(createCommands);
  const { api } = operate(line, () => cluster, commands);
  // Before 2.15, an evacuation leaves out R1 streams.
  const fewest = isAtLeast(line, 2, 15) ? 1 : 2;
  const streams = Array.from({ length: size }, (_, index) => ({
    name: `S${String(index)}`,
    replicas: index % 3 === 0 ? fewest : 3,
  }));

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path });
    await cluster.waitUntilHealthy();
    for (const [index, { name, replicas }] of streams.entries()) {
      await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: replicas });
      if (index % 2 === 1) continue;
      for (const own of new Set([1, replicas]))
        await api(`CONSUMER.DURABLE.CREATE.${name}.C${String(own)}`, {
          stream_name: name,
          config: { durable_name: `C${String(own)}`, ack_policy: 'explicit', num_replicas: own },
        });
    }
  }, 120_000);
  afterAll(() => cluster.dispose());
  afterEach(() => pages.splice(0).forEach((page) => page.close()));

  async function jsz(server: string): Promise<Jsz> {
    return (await cluster.monitor(server, '/jsz?streams=true&consumers=true')) as Jsz;
  }

  /** The servers that hold a replica of each stream, as reported by the servers themselves. */
  async function holders(): Promise<ReadonlyMap<string, readonly string[]>> {
    const found = new Map<string, string[]>();
    for (const { name: server } of cluster.servers)
      for (const { stream_detail: details } of (await jsz(server)).account_details ?? [])
        for (const { name } of details ?? []) found.set(name, [...(found.get(name) ?? []), server]);
    return found;
  }

  async function connected() {
    const page = startTestPage({ commands, locks });
    pages.push(page);
    const { user, password } = cluster.logins.admin;
    const answer = await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(answer).toMatchObject({ ok: true });
    const rows = page.watch('streams');
    const servers = page.watch('servers');
    const whole = page.watch('cluster');
    const runs = page.watch('evacuation');
    await rows.until(
      (all) => all.length >= size && all.every(({ config, health }) => config !== null && health === 'healthy'),
      'streams that are well',
      60_000,
    );
    await whole.until(
      ([row]) => row?.metas.some(({ leadership }) => leadership.kind === 'led') === true,
      'a meta leader',
    );
    const ask = async (wish: EvacuationRequest) => {
      const reported = await page.call('evacuate', wish);
      if (!reported.ok) throw new Error(reported.error.code);
      return reported.value;
    };
    const begun = async (wish: EvacuationRequest) => expect(await ask(wish)).toBeNull();
    /** The evacuation state as the page computes it. */
    const seen = (server: ServerName): Evacuation => {
      const { link, metas, accounts } = only(whole.rows());
      const picture = { link, metas, accounts, servers: servers.rows(), streams: rows.rows() };
      return evacuation(picture, server, hub, runs.rows()[0] ?? null);
    };
    const until = (server: ServerName, what: (state: Evacuation) => boolean, text: string, timeoutMs = 60_000) =>
      waitFor(() => Promise.resolve(what(seen(server))), { what: text, timeoutMs });
    /** What remains is unknown while any server has missed the last poll. */
    const remainsOn = (server: ServerName) => {
      const known = () => {
        const { kind } = seen(server).remains;
        return kind === 'notKnown' ? null : kind;
      };
      return waitFor(known, { what: `what remains on ${server}` });
    };
    const ended = async (kind: string, timeoutMs = 60_000) => {
      const isOver = (state: string | undefined) =>
        state !== undefined && ['ended', 'cancelled', 'stopped'].includes(state);
      const [run] = await runs.until(([one]) => isOver(one?.state.kind), `an end, ${kind}`, timeoutMs);
      if (run?.state.kind !== kind || run.failed.length > 0) throw new Error(JSON.stringify(run));
    };
    return { page, ask, begun, seen, remainsOn, until, ended, runs };
  }

  /** The server with the most replicas, as reported by the servers themselves. */
  async function fullest(): Promise<ServerName> {
    const counts = new Map<string, number>();
    for (const servers of (await holders()).values())
      for (const server of servers) counts.set(server, (counts.get(server) ?? 0) + 1);
    const [[maximum] = ['']] = [...counts].sort(([, a], [, b]) => b - a);
    return serverName(maximum);
  }

  const start = (server: ServerName) => ({ kind: 'start', server, domain: hub, pace: 'paced' }) as const;

  /** Checks directly on the servers that this one is empty and that no replica is missing elsewhere. */
  async function expectEmpty(server: ServerName): Promise<void> {
    const own = await jsz(server);
    expect({ streams: own.streams, consumers: own.consumers }).toEqual({ streams: 0, consumers: 0 });
    expect(own.meta_cluster?.leader).not.toBe(server);
    const held = await holders();
    for (const { name, replicas } of streams) expect([name, held.get(name)?.length]).toEqual([name, replicas]);
  }

  it('evacuates the meta leader under traffic, with a pause, without losing an acknowledged message', async () => {
    const server = serverName(await cluster.waitForMetaLeader());
    const { ask, begun, until, ended, seen, runs, remainsOn } = await connected();
    const writers = await startPublishers(
      cluster,
      streams.map(({ name }) => name),
      { suffix: '.x', sendsOnce: true, pauseMs: 20, bodyBytes: 200 },
    );
    try {
      expect(seen(server).rows.length).toBeGreaterThan(size / 4);
      await until(
        server,
        ({ remains }) => remains.kind === 'left' && remains.leadsMeta,
        'that it leads the meta group',
      );
      await begun(start(server));
      await until(server, ({ rows }) => rows.some(({ phase }) => phase.kind === 'gone'), 'a first stream that is gone');
      expect(await ask({ kind: 'pause' })).toBeNull();
      await until(
        server,
        ({ rows }) => rows.every(({ phase }) => phase.kind !== 'moves' && phase.kind !== 'fills'),
        'the end of what was begun',
      );
      await runs.until(([one]) => one?.state.kind === 'paused', 'the pause', 60_000);
      expect(await remainsOn(server)).toBe('left');
      await begun(start(server));
      await ended('ended', 300_000);
      await until(server, ({ remains }) => remains.kind === 'nothing', 'that nothing remains');
      await expectEmpty(server);
      expect(await writers.lost()).toEqual([]);
    } finally {
      await writers.close();
    }
  }, 400_000);

  it('is resumed by another page after the first one closes, and is run by only one page at a time', async () => {
    const first = await connected();
    const server = await fullest();
    const second = await connected();
    await first.begun(start(server));
    expect(await second.ask(start(server))).toEqual({ kind: 'anotherRunning' });
    const isMoving = ({ rows }: Evacuation) => rows.some(({ phase }) => phase.kind === 'moves');
    await second.until(server, isMoving, 'a move that the other page began');
    first.page.close();
    // The lock is released once the work started by the first page has finished.
    await waitFor(async () => (await second.ask(start(server))) === null, { what: 'the lock', timeoutMs: 60_000 });
    await second.ended('ended', 300_000);
    await second.until(server, ({ remains }) => remains.kind === 'nothing', 'that nothing remains');
    await expectEmpty(server);
  }, 400_000);

  it('cancels running moves', async () => {
    const { ask, begun, until, ended, seen, remainsOn } = await connected();
    const server = await fullest();
    const before = await holders();
    await begun(start(server));
    await until(server, ({ rows }) => rows.some(({ phase }) => phase.kind === 'moves'), 'a move');
    expect(await ask({ kind: 'cancel', server, domain: hub })).toBeNull();
    await ended('cancelled');
    expect(seen(server).rows.filter(({ phase }) => phase.kind === 'moves')).toEqual([]);
    expect(await remainsOn(server)).toBe('left');
    // A server keeps listing a dropped replica for a moment.
    const settled = async () => {
      const held = await holders();
      return streams.every(({ name, replicas }) => held.get(name)?.length === replicas) ? held : null;
    };
    const after = await waitFor(settled, {
      what: 'the configured number of replicas of each stream',
      timeoutMs: 10_000,
    });
    // At most two moves were started, and they may have been too far along to cancel.
    const changed = streams.filter(({ name }) => after.get(name)?.join() !== before.get(name)?.join());
    expect(changed.length).toBeLessThanOrEqual(2);
  }, 200_000);

  it('moves everything at once only if every stream has a target', async () => {
    await api('STREAM.CREATE.WIDE', { name: 'WIDE', subjects: ['WIDE.>'], num_replicas: 5 });
    const { page, begun, until, ended, seen, runs } = await connected();
    const server = await fullest();
    await until(server, ({ rows }) => rows.some(({ phase }) => phase.kind === 'stays'), 'a stream that stays');
    const plan = async () => {
      const made = await page.call('planCommand', { kind: 'serverEvacuate', domain: hub, server });
      if (!made.ok) throw new Error(made.error.code);
      return made.value.permit;
    };
    const isOld = !isAtLeast(line, 2, 15);
    const reason = isOld ? 'versionTooOld' : 'streamsStay';
    const isRefused = async () => {
      const permit = await plan();
      return permit.kind === 'refused' && permit.reason === reason;
    };
    await waitFor(isRefused, { what: `a refusal: ${reason}` });
    await api('STREAM.DELETE.WIDE');
    // While partly deleted, it looks like a stream that can be moved.
    const allFit = ({ rows }: Evacuation) =>
      rows.every(({ stream, phase }) => stream.name !== 'WIDE' && phase.kind === 'waits');
    await until(server, allFit, 'only streams that fit');
    await begun({ ...start(server), pace: 'allAtOnce' });
    if (isOld) {
      await ended('stopped');
      expect(runs.rows()[0]?.state).toMatchObject({ alarm: { kind: 'requestFailed' } });
      expect(seen(server).rows.every(({ phase }) => phase.kind === 'waits')).toBe(true);
      return;
    }
    await ended('ended', 120_000);
    await until(server, ({ remains }) => remains.kind === 'nothing', 'that nothing remains');
    await expectEmpty(server);
  }, 200_000);
});
