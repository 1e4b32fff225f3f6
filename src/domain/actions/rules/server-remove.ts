import type { DomainName, ServerName } from '#domain/base/ids.ts';
import { natsCommand } from '#domain/base/shell.ts';
import type { ClusterModel, MetaGroup, MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isSeenByLeader } from '#domain/cluster/model/seen-by-leader.ts';
import { commonRefusal, isTooOld, type Action, type PermitContext } from '#domain/actions/commands/action.ts';
import {
  unloadedAccountsMarker,
  type Command,
  type Effect,
  type GroupSize,
  type PeerTarget,
  type Plan,
} from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { isChanging } from '#domain/actions/preconditions/group.ts';
import { involves, serverLoss, type PeerIdentity } from './server-loss.ts';
import { mayHoldUnloaded } from './unloaded-accounts.ts';

type ServerRemove = Extract<Command, { kind: 'serverRemove' }>;

/**
 * Removes a peer from the meta group. On a live server this would disable JetStream and strand its data. For a dead
 * one, replicated streams get a new replica elsewhere and its R1 streams are recreated empty (measured on 2.10.27 and
 * 2.15.1). So this is allowed only for dead servers, with the loss confirmed.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2437
 */
export const serverRemove: Action<ServerRemove> = {
  needs: 'system',
  reply: 'success',
  changesPeers: true,
  plan: (model, command, context) => {
    const meta = model.metas.get(command.domain);
    const effect = effectOf(model, meta, command);
    const reason = refusal(model, meta, command, effect, context);
    const target = requestTarget(meta && peerOf(meta, command.target), command.target);
    return {
      command,
      permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
      basis: { leader: leaderOf(meta), members: peerNamesIn(meta) },
      effect,
      request: { subject: removeSubject(command.domain), body: bodyOf(target) },
      cli: natsCommand('server cluster peer-remove', [target.kind === 'server' ? target.name : target.id]),
      madeAt: context.now,
    };
  },
  verdict: (model, _plan: Plan, { domain, target }) => {
    const meta = model.metas.get(domain);
    if (meta?.leadership.kind !== 'led') return { kind: 'open', reason: 'leaderless' };
    return peerOf(meta, target) === undefined
      ? { kind: 'done', result: { kind: 'removed', of: meta.quorum.of } }
      : { kind: 'open', reason: 'timeout' };
  },
};

function refusal(
  model: ClusterModel,
  meta: MetaGroup | undefined,
  { target, domain, givenUp }: ServerRemove,
  effect: ServerRemoval,
  context: PermitContext,
): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (meta?.leadership.kind !== 'led') return 'noMetaLeader';
  if (meta.asOf === null || isTooOld(meta.asOf, context) || meta.quorum.have === null) return 'dataTooOld';
  const peer = peerOf(meta, target);
  if (!peer) return 'notAMember';
  const server = peer.server === null ? undefined : model.servers.get(peer.server);
  const presence = server?.presence;
  if (presence !== undefined && !isNotResponding(presence)) return 'serverAnswers';
  if (server?.seenBy !== undefined || isSeenByLeader(peer, meta.asOf)) return 'heardElsewhere';
  if (meta.quorum.have < Math.max(effect.before.need, effect.after.need)) return 'noQuorum';
  for (const stream of model.streams.values())
    if (stream.domain === domain && isChanging(stream) && involves(stream, peer)) return 'changing';
  if (effect.lost.length !== givenUp.streams) return 'streamsLost';
  return effect.unknownAccounts.every((name) => givenUp.accounts.includes(name)) ? null : 'streamsUnknown';
}

type ServerRemoval = Extract<Effect, { kind: 'serverGoes' }>;

function effectOf(model: ClusterModel, meta: MetaGroup | undefined, { target, domain }: ServerRemove): ServerRemoval {
  const identity = (meta && peerOf(meta, target)) ?? identityOf(target);
  const before = { of: meta?.quorum.of ?? 0, need: meta?.quorum.need ?? 0 };
  return {
    kind: 'serverGoes',
    target,
    ...serverLoss(model, domain, identity),
    unknownAccounts: unknownAccounts(model, identity),
    before,
    after: meta?.rescue === true ? { ...sizeAfter(before), need: before.need } : sizeAfter(before),
  };
}

function unknownAccounts({ accounts, streams, servers }: ClusterModel, identity: PeerIdentity): readonly string[] {
  const unread = [...accounts.values()].filter(({ streams: of }) => of === 'unknown').map(({ name }) => name);
  const totals = identity.server === null ? null : (servers.get(identity.server)?.totals ?? null);
  const isMore = mayHoldUnloaded({ accounts: accounts.values(), streams: streams.values() }, identity, totals);
  return isMore ? [...unread, unloadedAccountsMarker] : unread;
}

function identityOf(target: PeerTarget): PeerIdentity {
  return target.kind === 'server' ? { server: target.name, peer: null } : { server: null, peer: target.id };
}

function sizeAfter({ of }: GroupSize): GroupSize {
  return { of: of - 1, need: Math.floor((of - 1) / 2) + 1 };
}

function peerOf({ peers }: MetaGroup, target: PeerTarget): MetaPeer | undefined {
  return peers.find(({ server, peer }) => (target.kind === 'server' ? server === target.name : peer === target.id));
}

function leaderOf(meta: MetaGroup | undefined): ServerName | null {
  return meta?.leadership.kind === 'led' ? meta.leadership.by : null;
}

function peerNamesIn(meta: MetaGroup | undefined): readonly ServerName[] {
  return (meta?.peers ?? []).flatMap(({ server }) => (server === null ? [] : [server])).sort();
}

/**
 * Identifies the peer as the leader knows it: a leader that has only the id rejects the name with error 10044.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2514
 */
function requestTarget(peer: MetaPeer | undefined, target: PeerTarget): PeerTarget {
  return peer?.byId && peer.peer !== null ? { kind: 'peer', id: peer.peer } : target;
}

function bodyOf(target: PeerTarget): string {
  return JSON.stringify(target.kind === 'server' ? { peer: target.name } : { peer_id: target.id });
}

/** Leaf nodes with their own domain are addressed through that domain. */
function removeSubject(domain: DomainName): readonly string[] {
  return ['$JS', ...(domain === '' ? [] : [domain]), 'API', 'SERVER', 'REMOVE'];
}
