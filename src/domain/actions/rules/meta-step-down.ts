import type { DomainName, ServerName } from '#domain/base/ids.ts';
import { domainOptions, natsCommand } from '#domain/base/shell.ts';
import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import {
  allServersSupport,
  commonRefusal,
  isTooOld,
  stepDownBody,
  type Action,
  type PermitContext,
} from '#domain/actions/commands/action.ts';
import type { Command, LeaderChange, LeaderPlacement, Permit, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import {
  leaderChangeOf,
  metaSuccessionOf,
  successionRefusal,
  type Succession,
} from '#domain/actions/preconditions/successor.ts';

type MetaStepDownCommand = Extract<Command, { kind: 'metaStepDown' }>;

/**
 * The meta leader steps down, and its peers elect another.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2958
 */
export const metaStepDown: Action<MetaStepDownCommand> = {
  needs: 'system',
  reply: 'success',
  changesPeers: false,
  plan: planMetaStepDown,
  verdict: (model, { basis }, { domain, preferred, within }) => {
    const leadership = model.metas.get(domain)?.leadership;
    if (leadership?.kind !== 'led') return { kind: 'open', reason: 'leaderless' };
    if (leadership.by === basis.leader) return { kind: 'open', reason: 'timeout' };
    const asked = preferred === null || preferred === leadership.by;
    return asked && isWithin(model, leadership.by, within)
      ? { kind: 'done', result: { kind: 'leads', leader: leadership.by } }
      : { kind: 'open', reason: 'otherLeader' };
  },
};

/** Whether this meta group's leader may be asked to step down. */
export function permitMetaStepDown(model: ClusterModel, command: MetaStepDownCommand, context: PermitContext): Permit {
  const reason = refusal(model, command, context);
  return reason === null ? { kind: 'allowed' } : { kind: 'refused', reason };
}

function planMetaStepDown(model: ClusterModel, command: MetaStepDownCommand, context: PermitContext): Plan {
  const meta = model.metas.get(command.domain);
  const leader = meta?.leadership.kind === 'led' ? meta.leadership.by : null;
  const effect = effectOf(model, meta, command);
  const sent =
    effect.chosen === undefined ? command : { kind: command.kind, domain: command.domain, preferred: effect.chosen };
  return {
    command,
    permit: permitMetaStepDown(model, command, context),
    // Peer changes do not matter here: the action targets only the leader.
    basis: { leader, members: [] },
    effect,
    request: { subject: stepDownSubject(command.domain), body: bodyOf(sent) },
    cli: cli(sent),
    madeAt: context.now,
  };
}

function refusal(model: ClusterModel, command: MetaStepDownCommand, context: PermitContext): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common === 'readOnly' || common === 'linkNotLive') return common;
  const meta = model.metas.get(command.domain);
  if (!meta) return 'noLeader';
  if (meta.leadership.kind !== 'led') return isLeaderNotResponding(model, meta) ? 'leaderSilent' : 'noLeader';
  if (common !== null || meta.asOf === null || isTooOld(meta.asOf, context)) return 'dataTooOld';
  const { preferred, within } = command;
  if (!allServersSupport(model, preferred === null && within?.kind !== 'tag' ? 'metaStepDown' : 'preferredLeader'))
    return 'versionTooOld';
  const all = metaSuccessionOf(model.servers, meta);
  const there = successionWithin(model, all, within);
  const isEmpty = ({ fit, unfit }: Succession) => fit.length + unfit.length === 0;
  return isEmpty(there) && !isEmpty(all) ? 'nobodyThere' : successionRefusal(there, preferred);
}

function isLeaderNotResponding(model: ClusterModel, { leadership }: MetaGroup): boolean {
  const last = leadership.kind === 'led' ? leadership.by : leadership.last;
  const presence = last === null ? undefined : model.servers.get(last)?.presence.kind;
  return presence === 'silent' || presence === 'neverHeard';
}

function effectOf(
  model: ClusterModel,
  meta: MetaGroup | undefined,
  { preferred, within }: MetaStepDownCommand,
): LeaderChange {
  const all = meta ? metaSuccessionOf(model.servers, meta) : { fit: [], best: [], unfit: [] };
  const canChoose = allServersSupport(model, 'preferredLeader');
  return {
    ...leaderChangeOf(successionWithin(model, all, within), preferred, canChoose),
    places: placesOf(model, all.fit),
  };
}

function successionWithin(model: ClusterModel, all: Succession, within: LeaderPlacement | undefined): Succession {
  const isThere = (name: ServerName) => isWithin(model, name, within);
  const [fit, best] = [all.fit.filter(isThere), all.best.filter(isThere)];
  return { fit, best: best.length > 0 ? best : fit, unfit: all.unfit.filter(({ server }) => isThere(server)) };
}

function isWithin(model: ClusterModel, name: ServerName, within: LeaderPlacement | undefined): boolean {
  if (within === undefined) return true;
  const server = model.servers.get(name);
  return within.kind === 'cluster' ? server?.cluster === within.name : (server?.tags.includes(within.tag) ?? false);
}

/** Clusters first. Omits anything that all candidates share; tags are supported only from 2.11 on. */
function placesOf(model: ClusterModel, others: readonly ServerName[]): readonly LeaderPlacement[] {
  const servers = others.flatMap((name) => model.servers.get(name) ?? []);
  const clusters = [...new Set(servers.flatMap(({ cluster }) => (cluster === null ? [] : [cluster])))].sort();
  const tags = [...new Set(servers.flatMap((server) => server.tags))].sort();
  const places: readonly LeaderPlacement[] = [
    ...clusters.map((name): LeaderPlacement => ({ kind: 'cluster', name })),
    ...(allServersSupport(model, 'preferredLeader') ? tags.map((tag): LeaderPlacement => ({ kind: 'tag', tag })) : []),
  ];
  return places.filter((within) => !others.every((name) => isWithin(model, name, within)));
}

function bodyOf({ preferred, within }: MetaStepDownCommand): string {
  if (within === undefined) return stepDownBody(preferred);
  return JSON.stringify({ placement: within.kind === 'cluster' ? { cluster: within.name } : { tags: [within.tag] } });
}

/** Leaf nodes with their own domain are addressed through that domain. */
function stepDownSubject(domain: DomainName): readonly string[] {
  return ['$JS', ...(domain === '' ? [] : [domain]), 'API', 'META', 'LEADER', 'STEPDOWN'];
}

function cli({ domain, preferred, within }: MetaStepDownCommand): string {
  return natsCommand(
    'server cluster step-down',
    [],
    [
      ...(preferred === null ? [] : [`--host=${preferred}`]),
      ...(within?.kind === 'cluster' ? [`--cluster=${within.name}`] : []),
      ...(within?.kind === 'tag' ? [`--tags=${within.tag}`] : []),
      ...domainOptions(domain),
    ],
  );
}
