import { requestOwnUser } from '#collect/access/own-user.ts';
import { noPreflightResult, type Preflight, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { serverId, type ServerId } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import { isToken } from '#transport/subject.ts';
import { connzReply } from '#wire/connz.ts';
import { connzBody } from '#wire/connz-request.ts';
import { streamConfigReply } from '#wire/ops/stream-config.ts';
import { varzReply } from '#wire/varz.ts';
import { runAssetPreflight } from './asset-preflight.ts';
import type { PipelineDeps } from './deps.ts';
import { leaderlessPreflight } from './leaderless-preflight.ts';
import { streamClient } from './stream-client.ts';

/** Leaders respond within 10 ms, so one that misses this deadline is not responding (ms). */
const preflightDeadline: DurationMs = 2000;

/** Reads the data that a command's pre-flight check needs. A missing or undecodable response yields `nothing`. */
export async function runPreflight(deps: PipelineDeps, preflight: Preflight): Promise<PreflightResult> {
  switch (preflight.kind) {
    case 'nothing':
      return noPreflightResult;
    case 'streamConfig': {
      const found = await streamClient(deps, { ...preflight, name: preflight.stream }).find(streamConfigReply);
      return found.ok ? (found.value ?? { kind: 'streamGone' }) : noPreflightResult;
    }
    case 'serverConfig': {
      const reply = varzReply.read(await system(deps, preflight.server, 'VARZ', ''));
      return reply.ok
        ? { kind: 'serverConfig', loadedAt: reply.value.configLoaded, digest: reply.value.configDigest }
        : noPreflightResult;
    }
    case 'client': {
      const reply = connzReply.read(await system(deps, preflight.server, 'CONNZ', connzBody({ cid: preflight.cid })));
      if (!reply.ok) return noPreflightResult;
      const client = reply.value.connections.find(({ cid }) => cid === preflight.cid) ?? null;
      return { kind: 'client', client, own: deps.senders.isOwn(preflight.server, preflight.cid) };
    }
    case 'leaderless':
      return leaderlessPreflight(deps, preflight, (server, body) => system(deps, server, 'RAFTZ', body));
    case 'streamAgainst':
    case 'consumerAgainst':
    case 'consumer':
    case 'streamContent':
    case 'message':
      return runAssetPreflight(deps, preflight);
  }
}

/** The connected server's current time, or `null` if it does not report it. */
export async function serverTime(deps: PipelineDeps): Promise<ServerMs | null> {
  if (deps.tenant !== undefined || deps.transport.isMonitoring) {
    const own = await requestOwnUser(deps.transport, new AbortController().signal);
    return own.ok ? (own.value.user.server?.time ?? null) : null;
  }
  const id = deps.transport.server?.id;
  const reply = id === undefined ? null : varzReply.read(await system(deps, serverId(id), 'VARZ', ''));
  return reply?.ok === true ? reply.value.server.time : null;
}

/** Returns an empty payload, which fails to decode, if there is no response. */
async function system({ senders }: PipelineDeps, server: ServerId, what: string, body: string): Promise<Uint8Array> {
  if (!isToken(server)) return new Uint8Array();
  const answer = await senders.ask(null, { subject: ['$SYS', 'REQ', 'SERVER', server, what], body }, preflightDeadline);
  return answer.ok ? answer.value.payload : new Uint8Array();
}
