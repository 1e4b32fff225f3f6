import { domainOptions, natsCommand, natsRequest } from '#domain/base/shell.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import {
  allServersSupport,
  cliWithFallback,
  commonRefusal,
  isTooOld,
  type Action,
  type PermitContext,
} from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { alarmIn } from '#domain/actions/evacuation/next-step.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { CopyRisks, moveOfOne } from '#domain/actions/preconditions/copy-risk.ts';
import { isChanging, leaderOf, peersOf } from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';

type ServerEvacuate = Extract<Command, { kind: 'serverEvacuate' }>;

/**
 * Moves all replicas off a live server with one request. The server has no safeguards: if no other server fits, it
 * drops replicas (R3 to 2, R5 on five servers to 4) and leaves those pinned by tags (2.15.1). So this is allowed only
 * if every stream has a target, and is safe to move.
 */
export const serverEvacuate: Action<ServerEvacuate> = {
  needs: 'system',
  reply: 'success',
  changesPeers: true,
  plan: (model, command, context) => {
    const meta = model.metas.get(command.domain);
    const reason = refusal(model, command, context);
    const subject = ['$JS', ...(command.domain === '' ? [] : [command.domain]), 'API', 'SERVER', 'EVACUATE'];
    const body = JSON.stringify({ peer: command.server });
    return {
      command,
      permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
      basis: {
        leader: meta?.leadership.kind === 'led' ? meta.leadership.by : null,
        members: (meta?.peers ?? []).flatMap(({ server }) => (server === null ? [] : [server])).sort(),
      },
      effect: { kind: 'serverEmpties', server: command.server, streams: rowsOf(model, command).length },
      request: { subject, body },
      ...cliWithFallback(
        natsCommand('server cluster evacuate', [command.server], domainOptions(command.domain)),
        natsRequest(subject, body),
      ),
      madeAt: context.now,
    };
  },
  verdict: (model, _plan: Plan, { server }) => {
    const totals = model.servers.get(server)?.totals;
    if (totals?.streams === 0 && totals.consumers === 0) return { kind: 'done', result: { kind: 'emptied', server } };
    return { kind: 'open', reason: [...model.streams.values()].some(isChanging) ? 'running' : 'timeout' };
  },
};

function refusal(model: ClusterModel, command: ServerEvacuate, context: PermitContext): RefusalReason | null {
  const { domain, server: name } = command;
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (!allServersSupport(model, 'evacuation')) return 'versionTooOld';
  const meta = model.metas.get(domain);
  if (meta?.leadership.kind !== 'led') return 'noMetaLeader';
  if (meta.asOf === null || isTooOld(meta.asOf, context)) return 'dataTooOld';
  const server = model.servers.get(name);
  if (!meta.peers.some((peer) => peer.server === name)) return 'notAMember';
  if (server?.presence.kind !== 'answering') return 'copySilent';
  if (alarmIn(evacuationClusterOf(model), domain, new Set()) !== null) return 'othersIncomplete';
  for (const stream of model.streams.values()) if (stream.domain === domain && isChanging(stream)) return 'changing';
  const leaving = [...model.streams.values()].filter((stream) => peersOf(stream).includes(name));
  const [ofDamage] = leaving.flatMap((stream) => damageRefusal(stream, leaderOf(stream) === name) ?? []);
  if (ofDamage !== undefined) return ofDamage;
  const rows = rowsOf(model, command);
  // One request for the whole server takes no detour.
  const risks = new CopyRisks(model.servers.values(), []);
  const [risk] = rows.flatMap(({ stream }) => risks.ofOneRequest(stream, moveOfOne(stream, name)) ?? []);
  if (risk !== undefined) return risk;
  const phases = rows.map(({ phase }) => phase);
  // The server has more streams than have been loaded.
  if (server.totals === null || server.totals.streams > phases.length) return 'dataTooOld';
  if (phases.some(({ kind }) => kind === 'stays')) return 'streamsStay';
  if (phases.some((phase) => phase.kind === 'waits' && phase.why === 'unread')) return 'dataTooOld';
  return phases.every((phase) => phase.kind === 'waits' && phase.why === 'turn') ? null : 'othersIncomplete';
}

function rowsOf(model: ClusterModel, { server, domain }: ServerEvacuate) {
  return evacuation(evacuationClusterOf(model), server, domain, null).rows;
}
