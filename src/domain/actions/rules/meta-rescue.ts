import type { DomainName, ServerName } from '#domain/base/ids.ts';
import { domainOptions, natsCommand, natsRequest } from '#domain/base/shell.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { deploymentName } from '#domain/cluster/model/deployment-name.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import {
  allServersSupport,
  cliWithFallback,
  commonRefusal,
  type Action,
  type PermitContext,
} from '#domain/actions/commands/action.ts';
import { rescueChecks, type Command } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';

type MetaRescueCommand = Extract<Command, { kind: 'metaRescue' }>;

/** A rescue is the last resort: a leaderless group may recover by itself, or its servers may return (ms). */
export const rescueAfter: DurationMs = 600_000;

/**
 * Lowers the quorum of a meta group that has lost it to the number of responding peers, so that they can elect a leader
 * (2.15). It lasts five minutes, in which the dead peers must be removed. If a missing peer is still running out of
 * sight, the result is a split brain.
 *
 * A peer with an empty log can vote only during a rescue. So even a responding majority may need one; the quorum then
 * stays unchanged.
 */
export const metaRescue: Action<MetaRescueCommand> = {
  needs: 'system',
  reply: 'info',
  changesPeers: true,
  preflight: (model, { domain }) => {
    const [survivors] = split(model.metas.get(domain));
    return { kind: 'leaderless', domain, peers: survivors.flatMap((name) => model.servers.get(name)?.id ?? []) };
  },
  plan: (model, command, context) => {
    const meta = model.metas.get(command.domain);
    const have = meta?.quorum.have ?? 0;
    const need = Math.min(have, meta?.quorum.need ?? 0);
    const reason = refusal(model, meta, command, context);
    const subject = rescueSubject(command.domain);
    const body = JSON.stringify({ quorum_needed: need });
    const [survivors, missing] = split(meta);
    return {
      command,
      permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
      // The quorum in the request depends on which peers respond.
      basis: { leader: null, members: survivors },
      effect: {
        kind: 'quorumLowers',
        cluster: deploymentName([...model.servers.values()].filter(({ domain }) => domain === command.domain)) ?? '',
        survivors,
        missing,
        before: { of: meta?.quorum.of ?? 0, need: meta?.quorum.need ?? 0 },
        need,
        leaderless: leaderlessFor(meta, context),
      },
      request: have === 0 ? null : { subject, body },
      // The CLI prompts for the quorum.
      ...cliWithFallback(
        natsCommand('server cluster rescue', [], domainOptions(command.domain)),
        natsRequest(subject, body, ['--replies=0']),
      ),
      madeAt: context.now,
    };
  },
  verdict: (model, _plan, { domain }) => {
    const leadership = model.metas.get(domain)?.leadership;
    return leadership?.kind === 'led'
      ? { kind: 'done', result: { kind: 'leads', leader: leadership.by } }
      : { kind: 'open', reason: 'leaderless' };
  },
};

function refusal(
  model: ClusterModel,
  meta: MetaGroup | undefined,
  { checks }: MetaRescueCommand,
  context: PermitContext,
): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (!meta || meta.quorum.have === null || meta.quorum.have === 0) return 'dataTooOld';
  if (meta.leadership.kind === 'led') return 'hasLeader';
  if (!allServersSupport(model, 'metaRescue')) return 'versionTooOld';
  const leaderless = leaderlessFor(meta, context);
  if (leaderless === null || leaderless < rescueAfter)
    return meta.quorum.have < meta.quorum.need ? 'tooSoon' : 'quorumThere';
  return rescueChecks.every((check) => checks.includes(check)) ? null : 'notFenced';
}

function leaderlessFor(meta: MetaGroup | undefined, { now, preflight }: PermitContext): DurationMs | null {
  if (!meta || meta.leadership.kind === 'led' || meta.leadership.kind === 'unknown') return null;
  return now - Math.min(meta.leadership.since, preflight?.kind === 'leaderless' ? preflight.since : Infinity);
}

/** The peers that are in service, and the other named peers. */
function split(meta: MetaGroup | undefined): readonly [readonly ServerName[], readonly ServerName[]] {
  const responding: ServerName[] = [];
  const others: ServerName[] = [];
  for (const { server, presence } of meta?.peers ?? [])
    if (server !== null) (isInService(presence) ? responding : others).push(server);
  return [responding.sort(), others.sort()];
}

/** Leaf nodes with their own domain are addressed through that domain. */
function rescueSubject(domain: DomainName): readonly string[] {
  return ['$JS', ...(domain === '' ? [] : [domain]), 'API', 'META', 'RESCUE'];
}
