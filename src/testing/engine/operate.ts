import { setTimeout as delay } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { SequencePort } from '#domain/actions/steps/run-steps.ts';
import type { Command, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { accountId, serverName, type ServerName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { connectTransport } from '#transport/connect.ts';
import { prove, summarizeOutcome } from '#testing/proofs.ts';
import { clientPage } from './client-page.ts';
import { startTestPage, type TestPage } from './test-page.ts';

/** A stream replica as reported by its server's monitoring port, independent of the code under test. */
export interface MonitoredReplica {
  readonly server: ServerName;
  readonly leads: boolean;
  readonly messages: number;
  readonly consumers: number;
}

interface Jsz {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly state: { readonly messages: number; readonly consumer_count: number };
      readonly cluster?: { readonly leader?: string };
    }[];
  }[];
}

/** Before 2.15, the move of an R1 stream has its outcome only 65 s after its copy (ms). */
const outcomeWithin = 100_000;

type Streams = readonly StreamModel[];

/**
 * Drives real servers as an operator with the account `APP`, and records the outcomes of actions in the test report.
 */
export function operate(line: Line, cluster: () => Cluster, commands: NonNullable<EngineDeps['commands']>) {
  const pages: TestPage[] = [];
  /** Sends one request as a client of the account, independent of the code under test. */
  const ask = async (what: string, body?: unknown): Promise<unknown> => {
    const port = cluster().server(await cluster().waitForMetaLeader()).clientPort;
    return request(port, cluster().logins.app, what, body);
  };

  /**
   * Retries, because a new or busy cluster may not respond in time. A retried deletion may find that the first attempt
   * succeeded.
   */
  async function api(what: string, body?: unknown): Promise<void> {
    const accepted = async () => {
      const reply = (await ask(`$JS.API.${what}`, body)) as { readonly error?: { readonly code: number } } | null;
      return reply !== null && (reply.error === undefined || (what.includes('.DELETE.') && reply.error.code === 404));
    };
    await waitFor(accepted, { what });
  }

  /**
   * Adds a server whose tag is its name, and waits until it can get replicas. On 2.10 a new peer can still be unfit for
   * a moment, and a replica that is removed in that moment is not replaced.
   */
  async function addSpare(name: string): Promise<void> {
    await cluster().add(name);
    await api('STREAM.CREATE.PROBE', { name: 'PROBE', placement: { tags: [name] } });
    await api('STREAM.DELETE.PROBE');
  }

  /** A subject reaches all servers shortly after its stream is created. */
  async function publish(name: string, count: number): Promise<void> {
    const acknowledged = async (sent: number) => {
      const reply = await ask(`${name}.x`, { sent });
      return typeof reply === 'object' && reply !== null && 'seq' in reply;
    };
    for (let sent = 0; sent < count; sent += 1) await waitFor(() => acknowledged(sent), { what: `message ${sent}` });
  }

  /** The replicas reported by the monitoring ports of the running servers. */
  async function replicas(name: string): Promise<readonly MonitoredReplica[]> {
    const found: MonitoredReplica[] = [];
    for (const { name: server, state } of cluster().servers) {
      if (state !== 'running') continue;
      const jsz = (await cluster().monitor(server, '/jsz?streams=true')) as Jsz;
      const details = (jsz.account_details ?? []).flatMap(({ stream_detail: streams }) => streams ?? []);
      const detail = details.find((stream) => stream.name === name);
      if (!detail) continue;
      const leads = detail.cluster?.leader === server;
      const { messages, consumer_count: consumers } = detail.state;
      found.push({ server: serverName(server), leads, messages, consumers });
    }
    return found;
  }

  /** Waits until the replicas are on exactly these servers. A server keeps listing a removed replica for a moment. */
  async function replicasOn(name: string, servers: readonly ServerName[]): Promise<readonly MonitoredReplica[]> {
    const wanted = [...servers].sort().join();
    const isThere = async () => {
      const held = await replicas(name);
      const found = held.map(({ server }) => server).sort();
      return found.join() === wanted ? held : null;
    };
    return waitFor(isThere, { what: `replicas of ${name} only on ${wanted}` });
  }

  /**
   * Opens a page and waits for the expected streams. `before` runs just before a mutating request is sent, after all
   * checks.
   */
  async function connected(
    ready: (streams: Streams) => boolean,
    before: () => Promise<void> = () => Promise.resolve(),
  ) {
    const page = startTestPage(
      {
        commands,
        connectTransport: async (...args) => {
          const dialled = await connectTransport(...args);
          if (!dialled.ok) return dialled;
          const transport = dialled.value;
          const change = transport.sendChange.bind(transport);
          transport.sendChange = async (...sent) => {
            await before();
            return change(...sent);
          };
          return dialled;
        },
      },
      outcomeWithin,
    );
    pages.push(page);
    const { user, password } = cluster().logins.admin;
    const leader = await cluster().waitForMetaLeader();
    const servers = [...cluster().servers].sort((a, b) => Number(b.name === leader) - Number(a.name === leader));
    const answer = await page.call('connect', {
      urls: servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    if (!answer.ok) throw new Error(answer.error.code);
    const streams = page.watch('streams');
    await streams.until(ready, 'streams', 60_000);
    // Streams are reported before the account itself responds, and the account is unreachable until then.
    const whole = page.watch('cluster');
    const isTried = ({ id, access }: ClusterRow['accounts'][number]) => id === accountId('APP') && access !== 'unknown';
    await whole.until(([one]) => one?.accounts.some(isTried) === true, 'access to the account', 60_000);
    whole.end();
    const row = (name: string) => streams.rows().find((stream) => stream.name === name);
    const until = (what: (stream: StreamModel) => boolean, name: string, text: string, ms = 30_000) =>
      streams.until((rows) => rows.some((stream) => stream.name === name && what(stream)), text, ms);
    return { page, row, until, streams };
  }

  /** Waits until the plan is allowed and returns it. Signs in to the account where the dialog would ask for that. */
  async function permitted(page: TestPage, command: Command): Promise<Plan> {
    return waitFor(
      async () => {
        const plan = await page.call('planCommand', command);
        if (!plan.ok) throw new Error(plan.error.code);
        if (plan.value.permit.kind === 'allowed') return plan.value;
        if (plan.value.permit.reason === 'backupNeedsConnection') await clientPage(page, 'APP', cluster().logins.app);
        throw new Error(`${plan.value.permit.reason}: ${JSON.stringify(plan.value.effect)}`);
      },
      { what: `a permit for ${JSON.stringify(command)}`, timeoutMs: 90_000 },
    );
  }

  /** Waits for one of the expected refusal reasons. Returns `allowed` immediately. */
  async function refusalAmong(page: TestPage, wish: Command, isWanted: (reason: RefusalReason) => boolean) {
    let last = '';
    const isDecided = async () => {
      const plan = await page.call('planCommand', wish);
      if (!plan.ok) return false;
      const { permit } = plan.value;
      last = permit.kind === 'refused' ? permit.reason : 'allowed';
      return permit.kind === 'allowed' || isWanted(permit.reason);
    };
    await waitFor(isDecided, { what: `a refusal of ${JSON.stringify(wish)}` }).catch((error: unknown) => {
      throw new Error(`last: ${last}`, { cause: error });
    });
    prove(line, wish.kind, `refused (${last})`);
    return last;
  }

  /** Waits out transient refusals, such as those during an election. */
  const refusalOf = (page: TestPage, wish: Command) =>
    refusalAmong(page, wish, (reason) => !isTransientRefusal(reason));

  /** Expects the command to be refused eventually for one of these reasons, and never allowed. */
  async function refusedFor(page: TestPage, wish: Command, ...reasons: readonly RefusalReason[]): Promise<void> {
    const reason = await refusalAmong(page, wish, (one) => reasons.includes(one));
    if (reason === 'allowed') throw new Error(`permitted: ${JSON.stringify(wish)}`);
  }

  async function run(page: TestPage, command: Command): Promise<Outcome> {
    const outcome = await page.call('runCommand', await permitted(page, command));
    if (!outcome.ok) throw new Error(outcome.error.code);
    prove(line, command.kind, summarizeOutcome(outcome.value));
    return outcome.value;
  }

  const closePages = () => pages.splice(0).forEach((page) => page.close());
  return {
    ask,
    api,
    addSpare,
    publish,
    copies: replicas,
    copiesOn: replicasOn,
    connected,
    permitted,
    refusalOf,
    refusedFor,
    run,
    closePages,
  };
}

/** Connects a sequence of commands to the engine, as the page does. */
export function sequencePort(page: TestPage): SequencePort {
  return {
    plan: (command) => page.call('planCommand', command),
    run: (plan) => page.call('runCommand', plan),
    pause: () => delay(500),
    alarm: () => null,
  };
}

export function leaderOf(asset: Pick<StreamModel, 'group'> | undefined): ServerName | null {
  return asset?.group.leadership.kind === 'led' ? asset.group.leadership.by : null;
}
