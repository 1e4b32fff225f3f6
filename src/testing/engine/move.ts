import type { NatsConnection } from 'nats.ws';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import type { MoveChoices, MoveRequest, MoveRun } from '#domain/streaming/move/move.ts';
import type { StreamingSignIn } from '#domain/streaming/system/system.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { Result } from '#lib/result.ts';
import { clientPage } from './client-page.ts';
import { operate } from './operate.ts';
import type { TestPage } from './test-page.ts';

function valueOf<Value>(answer: Result<Value, unknown>): Value {
  if (!answer.ok) throw new Error(JSON.stringify(answer.error));
  return answer.value;
}

/** Moves from NATS Streaming into the account `APP`, and checks the result with the client library. */
export function moving(cluster: () => Cluster, commands: NonNullable<EngineDeps['commands']>) {
  const { api, connected, closePages } = operate(newestLine, cluster, commands);

  /** `beforeChange` runs before each request that changes something in JetStream. */
  async function open(signIn: StreamingSignIn, chosen: Partial<MoveChoices> = {}, beforeChange?: () => Promise<void>) {
    const { page } = await connected(() => true, beforeChange);
    // 2.9 does not tell a connection its account.
    const hasAccount = isAtLeast(cluster().version, 2, 10);
    await clientPage(page, 'APP', hasAccount ? cluster().logins.app : null);
    return openIn(page, signIn, chosen);
  }

  /** `page` has the account's connection. */
  async function openIn(page: TestPage, signIn: StreamingSignIn, chosen: Partial<MoveChoices>) {
    valueOf(await page.call('connectStreaming', signIn));
    const choices: MoveChoices = {
      ...{ system: signIn.name, account: accountId('APP'), domain: domainName('') },
      ...{ replicas: 1, prefix: '', skipped: [], ...chosen },
    };
    const control = async (request: MoveRequest) => valueOf(await page.call('controlMove', request));
    const tryPlan = async () => valueOf(await page.call('planMove', choices));
    const plan = () => waitFor(async () => valueOf(await tryPlan()), { what: 'a plan' });
    const until = (what: string, holds: (run: MoveRun) => boolean) => {
      // A new watch has no row from before the last request.
      const watched = page.watch('move');
      const check = () => {
        const [run = null] = watched.rows();
        if (run === null || !holds(run)) throw new Error(JSON.stringify(run));
        return run;
      };
      return waitFor(check, { what, timeoutMs: 100_000, intervalMs: 50 }).finally(() => watched.end());
    };
    /** Waits out what a slow response can cause. */
    const copy = async (more: Partial<MoveChoices> = {}) => {
      const ask = async () => {
        const refusal = await control({ kind: 'copy', choices: { ...choices, ...more } });
        return ['notServed', 'noChannelList', 'cannotConnect', 'target'].includes(refusal?.kind ?? '')
          ? null
          : { refusal };
      };
      return (await waitFor(ask, { what: 'the copy starts or is refused' })).refusal;
    };
    const following = () => until('the copy has caught up', ({ phase }) => phase === 'following');
    const switchOver = async () => {
      const refusal = await control({ kind: 'switch' });
      if (refusal !== null) throw new Error(JSON.stringify(refusal));
      return until('the switch has ended', ({ phase }) => phase !== 'switching');
    };
    return { page, control, tryPlan, plan, copy, until, following, switchOver };
  }

  async function asApplication<Value>(use: (client: NatsConnection) => Promise<Value>): Promise<Value> {
    const client = await connectAs(
      cluster(),
      'app',
      cluster().servers.filter(({ state }) => state === 'running'),
    );
    return use(client).finally(() => client.close());
  }

  /** All that a consumer delivers; without a name, the whole stream. */
  const delivered = (stream: string, name?: string, batch = 100) =>
    asApplication(async (client) => {
      const consumer = await client.jetstream({ timeout: 30_000 }).consumers.get(stream, name);
      const outstanding = name === undefined ? await streamInfo(stream) : await consumer.info();
      const count =
        'state' in outstanding ? outstanding.state.messages : outstanding.num_pending + outstanding.num_ack_pending;
      const messages: { sequence: number; subject: string; data: string }[] = [];
      if (count === 0) return messages;
      for await (const message of await consumer.consume({ max_messages: batch })) {
        if (name !== undefined) message.ack();
        if (messages.push({ sequence: message.seq, subject: message.subject, data: message.string() }) === count) break;
      }
      return messages;
    });

  const streamInfo = (stream: string) =>
    asApplication(async (client) => (await client.jetstreamManager({ timeout: 30_000 })).streams.info(stream));

  return { api, open, openIn, closePages, asApplication, delivered, streamInfo };
}

export const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
export const sequencesOf = (messages: readonly { readonly sequence: number }[]) =>
  messages.map(({ sequence }) => sequence);
