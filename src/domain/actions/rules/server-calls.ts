import type { ServerName } from '#domain/base/ids.ts';
import { natsRequest } from '#domain/base/shell.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import {
  allServersSupport,
  commonRefusal,
  type Action,
  type PermitContext,
  type Verification,
} from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { noPreflight, noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';

type ClientNudge = Extract<Command, { kind: 'clientNudge' }>;
type ClientClose = Extract<Command, { kind: 'clientClose' }>;
type ServerReload = Extract<Command, { kind: 'serverReload' }>;

/**
 * Tells one client that its server is shutting down, so that it can reconnect elsewhere. Many libraries only log this,
 * so verification checks whether the client left.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L63
 */
export const clientNudge: Action<ClientNudge> = {
  needs: 'system',
  reply: 'server',
  // A client that obeys disconnects at once.
  verifyWithin: 3000,
  changesPeers: false,
  preflight: clientPreflight,
  plan: (model, command, context) => clientPlan(model, command, context, 'LDM'),
  verdict: (_model, { basis }, command, preflight) => clientVerdict(basis, command, preflight, 'stillConnected'),
};

/**
 * Closes one client connection immediately. Clients usually reconnect, here or elsewhere.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L62
 */
export const clientClose: Action<ClientClose> = {
  needs: 'system',
  reply: 'server',
  changesPeers: false,
  preflight: clientPreflight,
  plan: (model, command, context) => clientPlan(model, command, context, 'KICK'),
  verdict: (_model, { basis }, command, preflight) => clientVerdict(basis, command, preflight, 'timeout'),
};

/**
 * Reloads the server's configuration file. On an error the server keeps the old configuration.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L70
 */
export const serverReload: Action<ServerReload> = {
  needs: 'system',
  reply: 'server',
  changesPeers: false,
  preflight: (model, { server }) => {
    const id = idOf(model, server);
    return id === null ? noPreflight : { kind: 'serverConfig', server: id };
  },
  plan: (model, command, context) => {
    const { preflight = noPreflightResult } = context;
    const config = preflight.kind === 'serverConfig' ? preflight : null;
    const reason = serverRefusal(model, command.server, context) ?? (config === null ? 'configUnread' : null);
    return {
      command,
      ...partsOf(context, reason),
      basis: { leader: null, members: [], asked: config === null ? '' : reloadText(config) },
      effect: { kind: 'configReloads', server: command.server, digest: config?.digest ?? null },
      ...requestOf(model, command.server, 'RELOAD', ''),
    };
  },
  verdict: (_model, { basis, effect }, _command, preflight) => {
    const before = effect.kind === 'configReloads' ? effect.digest : null;
    if (preflight.kind !== 'serverConfig' || reloadText(preflight) === basis.asked)
      return { kind: 'open', reason: 'timeout' };
    const changed = before === null || preflight.digest === null ? null : before !== preflight.digest;
    return { kind: 'done', result: { kind: 'reloaded', changed } };
  },
};

/** The load time changes on every reload; the digest (2.11+) only if the text did. */
function reloadText({ loadedAt, digest }: Extract<PreflightResult, { kind: 'serverConfig' }>): string {
  return `${String(loadedAt)} ${digest ?? ''}`;
}

function clientPreflight(model: ClusterModel, { server, cid }: ClientNudge | ClientClose) {
  const id = idOf(model, server);
  return id === null ? noPreflight : ({ kind: 'client', server: id, cid } as const);
}

function clientPlan(
  model: ClusterModel,
  command: ClientNudge | ClientClose,
  context: PermitContext,
  call: 'LDM' | 'KICK',
): Plan {
  const { preflight = noPreflightResult } = context;
  const client = preflight.kind === 'client' ? preflight.client : null;
  const reason = serverRefusal(model, command.server, context) ?? clientRefusal(preflight);
  return {
    command,
    ...partsOf(context, reason),
    basis: { leader: null, members: [], asked: clientText(preflight) },
    effect: { kind: 'clientGoes', server: command.server, client },
    ...requestOf(model, command.server, call, JSON.stringify({ cid: command.cid })),
  };
}

function clientRefusal(preflight: PreflightResult): RefusalReason | null {
  if (preflight.kind !== 'client') return 'clientUnread';
  if (preflight.own) return 'ownConnection';
  return preflight.client === null ? 'clientGone' : null;
}

function clientVerdict(
  { asked }: Plan['basis'],
  { cid }: ClientNudge | ClientClose,
  preflight: PreflightResult,
  still: 'stillConnected' | 'timeout',
): Verification {
  if (preflight.kind !== 'client') return { kind: 'open', reason: 'timeout' };
  const gone = preflight.client === null || clientText(preflight) !== asked;
  return gone ? { kind: 'done', result: { kind: 'clientGone', cid } } : { kind: 'open', reason: still };
}

/** Client ids start over when a server restarts. */
function clientText(preflight: PreflightResult): string {
  return preflight.kind === 'client' && preflight.client !== null
    ? `${String(preflight.client.cid)} ${String(preflight.client.started)}`
    : '';
}

function serverRefusal(model: ClusterModel, name: ServerName, context: PermitContext): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  const server = model.servers.get(name);
  if (!server?.id || server.presence.kind !== 'answering') return 'serverSilent';
  return allServersSupport(model, 'serverCalls') ? null : 'versionTooOld';
}

function partsOf({ now }: PermitContext, reason: RefusalReason | null) {
  return {
    permit: reason === null ? ({ kind: 'allowed' } as const) : ({ kind: 'refused', reason } as const),
    madeAt: now,
  };
}

/** Addresses the server's current run by id, so that the request cannot reach it after a restart. */
function requestOf(model: ClusterModel, name: ServerName, call: string, body: string): Pick<Plan, 'request' | 'cli'> {
  const id = idOf(model, name);
  if (id === null) return { request: null, cli: '' };
  const subject = ['$SYS', 'REQ', 'SERVER', id, call];
  return { request: { subject, body }, cli: natsRequest(subject, body) };
}

function idOf(model: ClusterModel, name: ServerName): ServerModel['id'] {
  return model.servers.get(name)?.id ?? null;
}
