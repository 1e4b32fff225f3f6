import { Collector } from '#collect/collector.ts';
import { IntakeRecording } from '#collect/intake/recording.ts';
import type { AuditLog } from '#domain/actions/audit/log.ts';
import type { Command, ConfirmedPlan, Plan } from '#domain/actions/commands/command.ts';
import { advanceModel, initialModelState, type ModelState } from '#domain/cluster/assembly/model-state.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import type { UserPermissions } from '#domain/replies/servers.ts';
import type { CommandFactory } from '#engine/deps.ts';
import { exclusiveRunner } from '#engine/modules/actions/exclusive.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { LinkProblem, Reply, Transport, TransportError } from '#transport/transport.ts';
import { fakeClock } from './fakes/fake-clock.ts';
import { fakeTransport } from './fakes/fake-transport.ts';
import { addStream, generateCluster } from './scripted-server/cluster.ts';

export interface CommandSessionOptions {
  readonly isReadOnly?: boolean;
  readonly permissions?: UserPermissions | null;
  /** Where actions are audited. Default: nowhere. */
  readonly audit?: Pick<AuditLog, 'target' | 'keep'> & Partial<AuditLog>;
  /** Accounts whose API the system account imports. */
  readonly imports?: readonly string[];
  /** The result of connecting with an account's credentials. */
  readonly dialled?: Result<Transport, LinkProblem>;
}

const noAuditStream: Pick<AuditLog, 'target' | 'keep'> = { target: null, keep: () => Promise.resolve() };
const unreachable: Result<Transport, LinkProblem> = err({ code: 'unreachable', url: null, detail: null });

/** Commands on a simulated five-server cluster, with a clock controlled by the test. */
export async function commandSession(
  createCommands: CommandFactory,
  {
    isReadOnly = false,
    permissions = null,
    dialled = unreachable,
    imports = ['APP'],
    audit = noAuditStream,
  }: CommandSessionOptions = {},
) {
  const clock = fakeClock();
  const cluster = generateCluster({
    servers: 5,
    streams: 0,
    accounts: ['APP'],
    imports: [...imports],
    now: () => clock.now(),
  });
  const stream = addStream(cluster, 'APP', 'S', ['n1', 'n2', 'n3']);
  const transport = fakeTransport(cluster, clock);
  let facts = emptyFacts();
  let picture: ModelState = initialModelState(emptyInventory());
  const collector = new Collector({
    facts: emptyFacts,
    transport,
    clock,
    recording: new IntakeRecording(),
    accountPrefix: '{account}.$JS.API',
    sink: (observations) => {
      facts = observations.reduce(observe, facts);
    },
    onMissing: () => undefined,
    onError: (error) => {
      throw error;
    },
  });
  const starting = collector.start();
  await clock.advance(8000);
  await starting;
  const draw = () => (picture = advanceModel(picture, facts, clock.now()));
  draw();
  const losses: Loss[] = [];
  const commands = createCommands({
    streaming: () => Promise.resolve(null),
    transport,
    clock,
    signal: new AbortController().signal,
    model: () => draw().model,
    losses: { report: (loss) => void losses.push(loss), isRequested: () => false },
    isReadOnly: () => isReadOnly,
    permissions: () => permissions,
    account: () => '$SYS',
    dial: () => Promise.resolve(dialled),
    audit: { cluster: () => 'C1', actor: () => ({ user: 'admin', account: '$SYS' }), entries: () => [], ...audit },
    attach: (account, own) => collector.attachAccount(account, own),
    apiPrefix: (account, domain) => collector.apiRoute(account, domain)?.prefix ?? null,
    read: async (reading) =>
      reading.kind === 'meta' ? (await collector.freshSummary()).answered : collector.freshAccount(reading),
    exclusively: exclusiveRunner(null, () => 'test'),
  });

  /** The mutating requests sent so far, in order. */
  const changes: string[] = [];
  transport.sendChange = (subject, body, options) => {
    changes.push(subject);
    return transport.request(subject, body, options);
  };

  /** Overrides the servers' response. `apply` is the effect that takes place regardless. */
  function answerWith(answer: Result<Reply, TransportError>, apply: () => void = () => undefined): void {
    transport.sendChange = (subject) => {
      changes.push(subject);
      apply();
      return Promise.resolve(answer);
    };
  }

  /** Delivers replies in order for as long as the caller listens. The returned function gives the number delivered. */
  function answerInTurn(replies: readonly object[], apply: () => void = () => undefined): () => number {
    let seen = 0;
    transport.sendChange = (subject, _body, { expect: isLast }) => {
      changes.push(subject);
      apply();
      const answers = replies.map(replyOf);
      const last = answers.find((answer) => {
        seen += 1;
        return answer.ok && typeof isLast === 'function' && isLast(answer.value);
      });
      return Promise.resolve(last ?? answers.at(-1) ?? err({ code: 'outcomeUnknown' }));
    };
    return () => seen;
  }

  /** Runs a plan to completion while advancing the clock. */
  async function run(plan: Plan & ConfirmedPlan, signal = new AbortController().signal) {
    const state = { ended: false };
    const running = commands.run(plan, signal).finally(() => (state.ended = true));
    for (let step = 0; step < 2000 && !state.ended; step += 1) await clock.advance(50);
    return running;
  }

  return {
    clock,
    cluster,
    stream,
    transport,
    commands,
    changes,
    losses,
    answerWith,
    answerInTurn,
    run,
    plan: (command: Command) => commands.plan(command),
    model: () => draw().model,
  };
}

export function replyOf(json: unknown): Result<Reply, TransportError> {
  const payload = new TextEncoder().encode(JSON.stringify(json));
  return ok({ subject: '_INBOX.x', payload, receivedAt: 0 as never });
}

export function failing(error: TransportError): Result<Reply, TransportError> {
  return err(error);
}
