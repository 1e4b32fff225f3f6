/** Turns a case's wish into Conclave's command, and takes it through the plan to the outcome. */
import { Events } from 'nats.ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { rescueChecks, type Command, type Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import {
  account,
  domain,
  isHandover,
  keysOf,
  readerSettings,
  streamSettings,
  victim,
  type CommandWish,
  type PlanCase,
} from './case.ts';
import type { Planned } from './evidence.ts';
import { planHandover } from './handovers.ts';
import { backUpAndDelete } from './restore.ts';
import type { OpenConclave, PlanWorld } from './world.ts';

/** Refusals that only mean that Conclave has not yet seen what the round has done. */
const unseen: readonly RefusalReason[] = [
  ...([
    'notReported',
    'noAccess',
    'serverYoung',
    'backupNeedsConnection',
    'hasLeader',
    'quorumThere',
    'tooSoon',
  ] as const),
  ...(['serverAnswers', 'heardElsewhere', 'copyAnswers', 'notChanging', 'streamsUnknown', 'nameInUse'] as const),
];

/** Waits until the deadline for a refusal to pass, as a person with the dialog open would. */
function planUntil(deadline: number, conclave: OpenConclave, command: Command): Promise<Plan> {
  const decided = async () => {
    const made = await conclave.page.call('planCommand', command);
    if (!made.ok) throw new Error(made.error.code);
    const { permit } = made.value;
    if (permit.kind === 'refused' && permit.reason === 'backupNeedsConnection') await conclave.client();
    const mayPass = permit.kind === 'refused' && (isTransientRefusal(permit.reason) || unseen.includes(permit.reason));
    return mayPass && Date.now() < deadline ? null : made.value;
  };
  const timeoutMs = Math.max(0, deadline - Date.now()) + 30_000;
  return waitFor(decided, { what: `a plan for ${JSON.stringify(command)}`, timeoutMs, intervalMs: 1000 });
}

export async function planRestore(
  world: PlanWorld,
  conclave: OpenConclave,
  name: string,
  patience: number,
): Promise<Planned> {
  const deadline = Date.now() + patience;
  const { command, restore } = await backUpAndDelete(world, conclave, name);
  const plan = await planUntil(deadline, conclave, command);
  return { plan, run: async () => ({ outcome: await restore(plan) }) };
}

/** `patience`: for how long a refusal may pass (ms). */
export async function planCase(
  world: PlanWorld,
  conclave: OpenConclave,
  one: PlanCase,
  patience: number,
): Promise<Planned> {
  const { wish } = one;
  if (isHandover(wish)) return planHandover(world, conclave, one, wish);
  if (wish.kind === 'streamRestore') return planRestore(world, conclave, one.name, patience);
  const { page, finish } = conclave;
  const deadline = Date.now() + patience;
  const planOf = (command: Command) => planUntil(deadline, conclave, command);
  let plan = await planOf(await commandOf(world, one, wish));
  const { command, effect } = plan;
  if (command.kind === 'serverRemove' && effect.kind === 'serverGoes')
    plan = await planOf({ ...command, givenUp: { streams: effect.lost.length, accounts: effect.unknownAccounts } });
  const run = async () => {
    const outcome = await page.call('runCommand', plan);
    if (!outcome.ok) throw new Error(outcome.error.code);
    return finish(plan, outcome.value);
  };
  return { plan, run };
}

async function commandOf(world: PlanWorld, one: PlanCase, wish: CommandWish): Promise<Command> {
  const { name, readers } = one;
  const { stream, consumer } = keysOf(name, readers[0]?.name);
  const server = serverName(victim);
  switch (wish.kind) {
    case 'streamCreate':
      return { kind: wish.kind, account, domain, config: JSON.stringify(wish.config) };
    case 'streamUpdate':
      return { kind: wish.kind, stream, config: JSON.stringify({ ...streamSettings(one), ...wish.change }) };
    case 'streamPurge':
      return { ...wish, stream, filter: wish.topic && `${name}.${wish.topic}`, upToSequence: wish.upTo };
    case 'messageDelete':
    case 'streamScale':
      return { ...wish, stream };
    case 'streamDelete':
    case 'streamCancelMove':
      return { kind: wish.kind, stream };
    case 'streamMove':
      return { kind: wish.kind, stream, from: serverName(wish.from) };
    case 'streamPeerRemove':
      return { kind: wish.kind, stream, server };
    case 'streamStepDown':
      return { kind: wish.kind, stream, preferred: null };
    case 'consumerCreate':
      return { kind: wish.kind, stream, config: JSON.stringify(wish.config) };
    case 'consumerUpdate': {
      const config = JSON.stringify({ ...readerSettings(name, readers[0]!), ...wish.change });
      return { kind: wish.kind, consumer, config };
    }
    case 'consumerDelete':
      return { kind: wish.kind, consumer };
    case 'consumerPause':
      return { kind: wish.kind, consumer, until: serverMs(Date.now() + 3_600_000) };
    case 'consumerReset':
      return { ...wish, consumer };
    case 'consumerUnpin':
      return { kind: wish.kind, consumer, group: 'g' };
    case 'consumerStepDown':
      return { kind: wish.kind, consumer, preferred: null };
    case 'metaStepDown':
      return { kind: wish.kind, domain, preferred: null };
    case 'metaRescue':
      return { kind: wish.kind, domain, checks: rescueChecks };
    case 'serverReload':
      return { kind: wish.kind, server: serverName('n2') };
    case 'serverEvacuate':
      return { kind: wish.kind, domain, server };
    case 'serverRemove':
      return {
        kind: wish.kind,
        domain,
        target: { kind: 'server', name: server },
        givenUp: { streams: 0, accounts: [] },
      };
    case 'clientNudge':
    case 'clientClose':
      return { kind: wish.kind, server, cid: await obligingClient(world) };
    case 'streamRestore':
      throw new Error('a restore is planned from its backup');
  }
}

/** Connects a client that leaves when its server asks it to, and returns its id. */
async function obligingClient({ cluster, onClose }: PlanWorld): Promise<number> {
  const client = await connectAs(cluster, 'app', [cluster.server(victim)]);
  onClose(() => client.close());
  void (async () => {
    for await (const { type } of client.status()) if (type === Events.LDM) await client.close();
  })();
  return client.info!.client_id;
}
