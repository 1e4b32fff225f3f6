/** Four real servers, a client of the account `APP`, and Conclave's engine as an administrator. */
import '#testing/engine/websocket.ts';
import { expect } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { rescueAfter } from '#domain/actions/rules/meta-rescue.ts';
import type { CommandFactory, EngineDeps } from '#engine/deps.ts';
import type { OpHandler } from '#engine/serving/op-server.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { noOtherClusters } from '#service/handovers/other-sites.ts';
import { ServedHandovers } from '#service/handovers/served-handovers.ts';
import { connectTransport } from '#transport/connect.ts';
import { clientPage, type ClientPage } from '#testing/engine/client-page.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { leaderlessLonger } from '#testing/leaderless.ts';
import { account, servers, tagsOf } from './case.ts';
import { emptyStream } from './edits.ts';
import type { Planned } from './evidence.ts';
import { sharedRead } from './shared-read.ts';

export type PlanWorld = Awaited<ReturnType<typeof startWorld>>;

/** Clients connect to a server that no round kills. */
export const survivor = 'n1';

export async function startWorld(line: Line) {
  const { path: binary } = await ensureNatsServer({ line });
  const tags = Object.fromEntries(servers.map((server) => [server, tagsOf(server)]));
  const cluster = await startCluster({ binary, names: [...servers], tags });
  const closers: (() => unknown)[] = [() => cluster.dispose()];
  const close = async () => {
    for (const one of closers.splice(0).reverse()) await one();
  };
  try {
    await cluster.waitUntilHealthy(60_000);
    const connection = await connectAs(cluster, 'app', [cluster.server(survivor)]);
    closers.push(() => connection.close());

    /** Rejects if the server returns an error, other than one of the `expected` codes. */
    async function api<Reply>(what: string, body?: object, ...expected: readonly number[]) {
      const answer = await connection.request(`$JS.API.${what}`, body ? JSON.stringify(body) : '', { timeout: 5000 });
      const reply = answer.json<Partial<Reply> & { error?: { err_code: number } }>();
      if (reply.error && !expected.includes(reply.error.err_code))
        throw new Error(`${what}: ${JSON.stringify(reply.error)}`);
      return reply;
    }
    /** For requests that can be repeated: a new cluster, or a new group, may not respond yet. */
    const insist = (what: string, body?: object, ...expected: readonly number[]) =>
      waitFor(() => api(what, body, ...expected), { what, timeoutMs: 60_000, intervalMs: 250 });

    // On 2.10, a healthy server takes no replica until the meta leader has its first statistics.
    await insist('STREAM.CREATE.READY', { name: 'READY', num_replicas: servers.length });
    await insist('STREAM.DELETE.READY', undefined, streamNotFound);
    await insist(`STREAM.CREATE.${emptyStream}`, { name: emptyStream, placement: { tags: tagsOf(survivor) } });
    return { cluster, connection, api, insist, close, onClose: (one: () => unknown) => void closers.push(one) };
  } catch (error) {
    await close();
    throw error;
  }
}

export const streamNotFound = 10059;

export type OpenConclave = Awaited<ReturnType<typeof openConclave>>;

/** In ms. A change of peers has deadlines for its checks, the copy and the comparison, one after the other. */
const [outcomeWithin, backgroundFor] = [180_000, 60_000];

/** `onChange` gets the subject of each request that changes something, and can hold back the request and its response. */
export async function openConclave(
  { cluster, onClose }: PlanWorld,
  createCommands: CommandFactory,
  onChange: Record<'before' | 'after', (subject: string) => Promise<unknown>>,
) {
  let commands: ReturnType<CommandFactory> | undefined;
  // An engine changes the peers of one stream at a time, and reads for one command at a time. An engine for each case
  // would cost too much CPU time, so the cases share one, without that lock and with common reads.
  const asManyOperators: CommandFactory = (deps) => {
    const readMeta = sharedRead(() => deps.read({ kind: 'meta' }));
    const readAccount = sharedRead(() => deps.read({ kind: 'account', account, withAllConsumers: true }));
    return (commands = createCommands({
      ...deps,
      exclusively: (run) => run(),
      read: ({ kind }) => (kind === 'meta' ? readMeta() : readAccount()),
      model: () => leaderlessLonger(deps.model(), rescueAfter),
    }));
  };
  const deps: Partial<EngineDeps> = {
    commands: () => Promise.resolve(asManyOperators),
    openHandovers: asInService,
    connectTransport: async (...args) => {
      const dialled = await connectTransport(...args);
      if (!dialled.ok) return dialled;
      const change = dialled.value.sendChange.bind(dialled.value);
      dialled.value.sendChange = async (...sent) => {
        await onChange.before(JSON.stringify(sent[0]));
        const answer = await change(...sent);
        await onChange.after(JSON.stringify(sent[0]));
        return answer;
      };
      return dialled;
    },
  };
  const page = startTestPage(deps, outcomeWithin);
  onClose(() => page.close());
  const { user, password } = cluster.logins.admin;
  const answer = await page.call('connect', {
    urls: [cluster.server(survivor).wsUrl],
    credentials: { kind: 'password', user, password },
    inboxPrefix: null,
    accountPrefix: '{account}.$JS.API',
  });
  if (!answer.ok) throw new Error(answer.error.code);

  /** Follows a change that goes on in the background to its outcome, and cancels a move that is leaderless, as that advises. */
  async function finish(plan: Plan, outcome: Outcome): ReturnType<Planned['run']> {
    const isLeaderless = (one: Outcome) => one.kind === 'notVerified' && one.reason === 'leaderless';
    if (commands === undefined) return { outcome };
    const deadline = Date.now() + backgroundFor;
    const isRunning = outcome.kind === 'notVerified' && outcome.reason === 'running';
    const last = isRunning ? await commands.finishStep(plan, outcome, () => Date.now() > deadline, {}) : outcome;
    // A run calls a move aborted once it has taken it back, but it was sent.
    const calledOff = { kind: 'notVerified', reason: 'calledOff' } as const;
    if (isRunning && last.kind === 'aborted') return { outcome: calledOff };
    if (plan.command.kind !== 'streamMove' || !isLeaderless(last)) return { outcome: last };
    const cancellation = await commands.plan({ kind: 'streamCancelMove', stream: plan.command.stream });
    const cancelled = await page.call('runCommand', cancellation);
    const isCancelled = cancelled.ok && cancelled.value.kind !== 'aborted';
    return isCancelled ? { outcome: calledOff, alsoNamed: cancellation.losesPositions ?? [] } : { outcome: last };
  }
  let connected: Promise<ClientPage> | undefined;
  /** Connects as a user of the account too, which restores and handovers need. */
  const client = () => (connected ??= clientPage(page, 'APP', cluster.logins.app));
  return { page, finish, client };
}

/** The service's handovers serve only a page for which a person has signed in to the service. */
function asInService(context: ModuleContext): EngineModule {
  const served = new ServedHandovers(context, noOtherClusters);
  const service = { person: 'operator', openDownload: () => expect.unreachable() };
  const signedIn =
    (handler: OpHandler<never, unknown>): typeof handler =>
    (args, call) =>
      handler(args, { ...call, page: { ...call.page, service } });
  const operations = Object.entries(served.operations).map(([name, handler]) => [name, signedIn(handler)] as const);
  return Object.assign(served, { operations: Object.fromEntries(operations) });
}
