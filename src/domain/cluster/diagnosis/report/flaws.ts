import { compareNames } from '#lib/compare-names.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ListenerFacts, VarzReply } from '#domain/replies/servers.ts';
import { metaFailureGroups } from '#domain/cluster/model/resilience.ts';
import { stopsWithout } from '#domain/cluster/model/usable-votes.ts';
import { zoneKinds } from '#domain/cluster/model/zones.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ReadinessItemId } from './items.ts';

/** What is wrong with a set-up, but is no incident, and so appears only in the report. */
export interface SetupFlaw {
  readonly code:
    | 'anonymousListener'
    | 'anonymousAccepted'
    | 'noTls'
    | 'fewServers'
    | 'criticalServer'
    | 'metaInOnePlace'
    | 'streamsInOnePlace'
    | 'spaceInName';
  readonly severity: Severity;
  readonly servers: readonly ServerName[];
  readonly listeners?: readonly string[];
}

/** What became of a connection without credentials. */
export type AnonymousAttempt = 'accepted' | 'refused' | 'unclear';

const forClients = ['client', 'websocket', 'mqtt'];

/** By the servers' own word. They do not report a `no_auth_user` of the main port. */
export function anonymousListeners(varz: readonly VarzReply[]): readonly SetupFlaw[] {
  // The other listeners may have an `authorization` of their own, which is not reported either.
  const isOpen = ({ name, hasNoAuthUser, hasOtherSignIn }: ListenerFacts, { requiresAuth }: VarzReply) =>
    hasNoAuthUser || (name === 'client' && !requiresAuth && !hasOtherSignIn);
  return listenerFlaw('anonymousListener', varz, isOpen);
}

/** Whether Conclave's certificate or cookie may be what admitted a connection without credentials. */
export function hasOtherSignIn(varz: readonly VarzReply[]): boolean {
  return varz.some(({ listeners }) => listeners.some((one) => forClients.includes(one.name) && one.hasOtherSignIn));
}

export function flawsOf(
  id: ReadinessItemId,
  { model, varz, links }: RuleSources,
  attempt: AnonymousAttempt | null,
): readonly SetupFlaw[] {
  const replies = varz?.value ?? [];
  if (id === 'anonymous')
    return attempt === 'accepted'
      ? [{ code: 'anonymousAccepted', severity: 'P2', servers: [] }]
      : anonymousListeners(replies);
  if (id === 'tls') return listenerFlaw('noTls', replies, ({ requiresTls }) => requiresTls === false);
  if (id === 'redundancy') {
    const small = [...model.metas.values()].filter(({ peers, quorum }) => peers.length > 0 && quorum.of < 3);
    const servers = [
      ...model.summary.alone,
      ...small.flatMap(({ peers }) => peers.flatMap(({ server }) => server ?? [])),
    ];
    const { nextLoss, metaNextLoss } = model.summary;
    const critical = [...new Set([...nextLoss.map(({ server }) => server), ...metaNextLoss])]
      .filter((server) => !servers.includes(server))
      .sort(compareNames);
    return [
      ...(servers.length === 0 ? [] : [{ code: 'fewServers', severity: 'P3', servers } as const]),
      ...(critical.length === 0 ? [] : [{ code: 'criticalServer', severity: 'P2', servers: critical } as const]),
      ...metaInOnePlace(model),
      ...streamsInOnePlace(model),
    ];
  }
  if (id !== 'names') return [];
  const spaced = [...model.servers.values(), ...(links()?.value.servers ?? [])].filter((one) =>
    /\s/.test([one.name, one.cluster, 'domain' in one ? one.domain : ''].join()),
  );
  return spaced.length === 0
    ? []
    : [{ code: 'spaceInName', severity: 'P3', servers: [...new Set(spaced.map(({ name }) => name))] }];
}

/** The clusters and zones without which *Failure impact* shows a replicated stream stopping. */
function streamsInOnePlace({ summary, servers }: RuleSources['model']): readonly SetupFlaw[] {
  const stopping = summary.resilience.zones.flatMap((kind) => kind.stopping).filter(({ streams }) => streams > 0);
  const found = zoneKinds([...servers.values()])
    .flatMap(({ zones }) => zones)
    .filter((zone) => stopping.some(({ name }) => name === zone.name));
  const named = [...new Set(found.flatMap((zone) => zone.servers))].sort(compareNames);
  return named.length === 0 ? [] : [{ code: 'streamsInOnePlace', severity: 'advice', servers: named }];
}

/** The clusters and zones that a meta group cannot spare, although it reaches beyond them. */
function metaInOnePlace({ metas, servers }: RuleSources['model']): readonly SetupFlaw[] {
  const groups = metaFailureGroups([...metas.values()], [...servers.values()]);
  const isIndispensable = (place: ReadonlySet<ServerName>) =>
    groups.some((group) => stopsWithout(group, place) && group.voters.some((server) => !place.has(server)));
  const found = zoneKinds([...servers.values()])
    .flatMap(({ zones }) => zones.map((zone) => zone.servers))
    .filter((place) => place.length > 1 && isIndispensable(new Set(place)));
  const named = [...new Set(found.flat())].sort(compareNames);
  return named.length === 0 ? [] : [{ code: 'metaInOnePlace', severity: 'advice', servers: named }];
}

function listenerFlaw(
  code: SetupFlaw['code'],
  varz: readonly VarzReply[],
  isFlawed: (listener: ListenerFacts, server: VarzReply) => boolean,
): readonly SetupFlaw[] {
  const found = varz.flatMap((reply) =>
    reply.listeners.filter((one) => isFlawed(one, reply)).map(({ name }) => ({ name, server: reply.server.name })),
  );
  const servers = [...new Set(found.map(({ server }) => server))].sort(compareNames);
  return found.length === 0
    ? []
    : [{ code, severity: 'P2', servers, listeners: [...new Set(found.map(({ name }) => name))] }];
}
