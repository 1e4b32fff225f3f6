import { exceedsRemoval } from '#domain/base/removal.ts';
import { withDomainOption } from '#domain/base/shell.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { identityOf, streamSince } from '#domain/cluster/model/identity.ts';
import { reaches } from '#domain/session/access/levels.ts';
import { accountAndDomainOf } from '#domain/actions/commands/account-of.ts';
import type { Action, PermitContext, ReplyKind, Verification } from '#domain/actions/commands/action.ts';
import {
  isBoundedRemoval,
  type Command,
  type CommandKind,
  type ConfirmedPlan,
  type Effect,
  type Plan,
} from '#domain/actions/commands/command.ts';
import {
  noPreflight,
  noPreflightResult,
  type Preflight,
  type PreflightResult,
} from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { leaderOf, sameBasis } from '#domain/actions/preconditions/group.ts';
import { consumerCreate, consumerUpdate } from './consumer-config.ts';
import { consumerDelete, consumerPause, consumerReset, consumerUnpin } from './consumer-delivery.ts';
import { withGrantedStop } from './granted-stop.ts';
import { withRun } from './held-by-run.ts';
import { withLostAcks } from './lost-acks.ts';
import { withLostPositions } from './lost-positions.ts';
import { metaRescue } from './meta-rescue.ts';
import { metaStepDown } from './meta-step-down.ts';
import { withRemoval } from './removal.ts';
import { clientClose, clientNudge, serverReload } from './server-calls.ts';
import { serverEvacuate } from './server-evacuate.ts';
import { serverRemove } from './server-remove.ts';
import { streamCreate, streamUpdate } from './stream-config.ts';
import { messageDelete, streamPurge } from './stream-content.ts';
import { streamDelete } from './stream-delete.ts';
import { streamMove } from './stream-move.ts';
import { streamCancelMove, streamPeerRemove } from './stream-replicas.ts';
import { streamRestore } from './stream-restore.ts';
import { streamScale } from './stream-scale.ts';
import { consumerStepDown, streamStepDown } from './stream-step-down.ts';

type CommandOf<Kind extends CommandKind> = Extract<Command, { readonly kind: Kind }>;
type Actions = { readonly [Kind in CommandKind]: Action<CommandOf<Kind>> };

/** The definition of each kind of action. */
const actions: Actions = {
  metaStepDown,
  streamStepDown,
  consumerStepDown,
  streamPeerRemove,
  streamMove,
  streamCancelMove,
  streamDelete,
  streamScale,
  clientNudge,
  clientClose,
  serverReload,
  metaRescue,
  serverRemove,
  serverEvacuate,
  streamCreate,
  streamRestore,
  streamUpdate,
  streamPurge,
  messageDelete,
  consumerCreate,
  consumerUpdate,
  consumerDelete,
  consumerPause,
  consumerReset,
  consumerUnpin,
};

/** Plans a command against the current model. */
export function planCommand(model: ClusterModel, command: Command, context: PermitContext): Plan {
  const own = withinLevel(model, planOf(model, command.kind, command, context), context);
  const plan = [withSeen, withGrantedStop, withRun, withRemoval, withLostAcks, withLostPositions].reduce(
    (made, add) => add(made, model, context),
    own,
  );
  const place = accountAndDomainOf(command);
  if (place === null) return plan;
  const { cli, olderCli } = plan;
  const older = olderCli === undefined ? {} : { olderCli: withDomainOption(place.domain, olderCli) };
  return { ...plan, cli: withDomainOption(place.domain, cli), ...older };
}

/** Another stream of the same name is not what the person has confirmed anything for. */
function withSeen(plan: Plan, model: ClusterModel, { preflight }: PermitContext): Plan {
  const key = streamOf(plan.command);
  const row = key && !isByPreflight(plan.command) ? model.streams.get(key) : undefined;
  const read = preflight && 'content' in preflight ? preflight.content?.identity : undefined;
  const seen = read ?? (row?.state && leaderOf(row) && identityOf({ ...row.state, created: row.created }));
  return seen ? { ...plan, seen } : plan;
}

/** Refuses what Conclave's access cannot do, and marks what it can check only in part. */
function withinLevel(model: ClusterModel, plan: Plan, { level = 'system' }: PermitContext): Plan {
  const { command, effect, permit } = plan;
  const { listing } = model.summary;
  const refused = (reason: RefusalReason): Plan => ({ ...plan, permit: { kind: 'refused', reason } });
  if (!reaches(level, actions[command.kind].needs ?? 'account')) return refused('needsSystemUser');
  if (listing === undefined) return plan;
  const lacksServer = permit.kind === 'refused' && ['noRoomElsewhere', 'tooFewServers'].includes(permit.reason);
  if (lacksServer && !listing.hasAllServers) return refused('serversUnknown');
  return changesPeers(command, effect) || effect.kind === 'leaderChanges' ? { ...plan, isByLeader: true } : plan;
}

/** Verifies a plan against the data read after the request. */
export function verdictOf(
  model: ClusterModel,
  plan: Plan,
  preflight: PreflightResult = noPreflightResult,
): Verification {
  return verdictOn(model, plan, plan.command.kind, plan.command, preflight);
}

/** The pre-flight request for a command. */
export function preflightOf(model: ClusterModel, command: Command): Preflight {
  return preflightFor(model, command.kind, command);
}

/**
 * Whether the command changes a group's peers; only one such change runs at a time. For some commands this depends on
 * the plan's `effect`.
 */
export function changesPeers({ kind }: Command, effect: Effect | null = null): boolean {
  const { changesPeers: changes } = actions[kind];
  return typeof changes === 'boolean' ? changes : effect !== null && changes(effect);
}

export function replyKindOf(kind: CommandKind): ReplyKind {
  return actions[kind].reply;
}

/** An election takes about 20 ms after a step-down, and up to 9 s after a leader has died. */
const electionDeadline: DurationMs = 10_000;
/** A few MB are replicated in 1 to 3 s. A larger stream continues after this, and its page shows the progress. */
const replicationDeadline: DurationMs = 30_000;

/** How long to keep reading for the outcome of a plan after its request was sent. */
export function verifyDeadlineOf({ command, effect }: Plan): DurationMs {
  return actions[command.kind].verifyWithin ?? (changesPeers(command, effect) ? replicationDeadline : electionDeadline);
}

export function isByPreflight({ kind }: Command): boolean {
  return actions[kind].isByPreflight === true;
}

/** Why a later plan for the same command is not the one that was confirmed, or `null`. */
export function departureFrom(confirmed: ConfirmedPlan, later: Plan): RefusalReason | 'planChanged' | null {
  if (!isOnSameBasis(confirmed, later) || (later.backsUp && !confirmed.backsUp)) return 'planChanged';
  const { command, seen, removes } = confirmed;
  const sameness = seen && later.seen ? streamSince(seen, later.seen) : 'same';
  if (sameness === 'replaced') return 'streamReplaced';
  // A replica that is behind, or has lost messages, must not stand in the way of its own repair.
  if (sameness === 'unknown' && later.removes !== undefined) return 'planChanged';
  if (later.removes === undefined || (command.kind === 'streamDelete' && removes !== undefined)) return null;
  // Within the confirmed sequences, only a leader that had lost messages can have counted too few.
  const count = isBoundedRemoval(command) && removes !== undefined ? later.removes.atLeast : later.removes.atMost;
  return exceedsRemoval(count, removes) ? 'removesMessages' : null;
}

function isOnSameBasis({ command, basis }: ConfirmedPlan, later: Plan): boolean {
  const { isForAnyGroup, isForAnyLeader } = actions[command.kind];
  if (isForAnyGroup) return basis.asked === later.basis.asked;
  return sameBasis(isForAnyLeader ? { ...basis, leader: later.basis.leader } : basis, later.basis);
}

// Kind and command are separate parameters, so that the compiler can match each action to its command type.
function planOf<Kind extends CommandKind>(
  model: ClusterModel,
  kind: Kind,
  command: CommandOf<Kind>,
  context: PermitContext,
): Plan {
  return actions[kind].plan(model, command, context);
}

function verdictOn<Kind extends CommandKind>(
  model: ClusterModel,
  plan: Plan,
  kind: Kind,
  command: CommandOf<Kind>,
  preflight: PreflightResult,
): Verification {
  return actions[kind].verdict(model, plan, command, preflight);
}

function preflightFor<Kind extends CommandKind>(model: ClusterModel, kind: Kind, command: CommandOf<Kind>): Preflight {
  return actions[kind].preflight?.(model, command) ?? noPreflight;
}
