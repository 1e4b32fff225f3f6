import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { assertNever } from '#lib/invariant.ts';
import { err, ok } from '#lib/result.ts';
import type { Decoded } from '#wire/decoded.ts';
import { gatewayzReply } from '#wire/gatewayz.ts';
import { healthzReply } from '#wire/healthz.ts';
import { idzReply } from '#wire/idz.ts';
import { accountJszReply, jszReply, tenantJszReply } from '#wire/jsz.ts';
import { leafzReply } from '#wire/leafz.ts';
import { responder } from '#wire/listed.ts';
import { raftzReply } from '#wire/raftz.ts';
import { routezReply } from '#wire/routez.ts';
import { statszReply } from '#wire/statsz.ts';
import type { ReplyFamily } from './intake.ts';

/** One server's decoded reply. */
export interface ServerReply {
  readonly server: ServerName;
  readonly observations: readonly Observation[];
}

/** Decodes a reply in a round. Never throws. */
export function decodeReply(family: ReplyFamily, payload: Uint8Array, at: LocalMs): Decoded<ServerReply> {
  switch (family) {
    case 'idz':
      return map(idzReply.read(payload), ({ name }) => ({ server: name, observations: [] }));
    case 'responder':
      return map(responder.read(payload), (server) => of(server.name, { kind: 'server', at, server }));
    case 'statsz':
      return map(statszReply.read(payload), (reply) => of(reply.server.name, { kind: 'statsz', at, reply }));
    case 'summary':
    case 'placement':
      return map(jszReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    case 'account':
      return map(accountJszReply.read(payload), ({ server, account }) =>
        of(server.name, { kind: 'accountPlacement', at, server, account }),
      );
    case 'accounts':
      return map(jszReply.read(payload), ({ server, accounts }) => ({
        server: server.name,
        observations: accounts.map((account) => ({ kind: 'accountPlacement', at, server, account })),
      }));
    case 'tenantSummary':
    case 'tenantPlacement':
      return map(tenantJszReply.read(payload), (reply) =>
        of(reply.server.name, { kind: 'tenantReport', at, ...reply, full: family === 'tenantPlacement' }),
      );
    case 'health':
      return map(healthzReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    case 'routes':
      return map(routezReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    case 'gateways':
      return map(gatewayzReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    case 'leafs':
      return map(leafzReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    case 'raft':
      return map(raftzReply.read(payload), (reply) => of(reply.server.name, { kind: family, at, reply }));
    default:
      return assertNever(family);
  }
}

function of(server: ServerName, observation: Observation): ServerReply {
  return { server, observations: [observation] };
}

function map<T, U>(decoded: Decoded<T>, change: (value: T) => U): Decoded<U> {
  return decoded.ok ? ok(change(decoded.value)) : err(decoded.error);
}
