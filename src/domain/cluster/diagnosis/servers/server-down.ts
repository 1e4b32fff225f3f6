import type { ServerId, ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { routeBrokenId, serverDownId, serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { cleanStops } from './clean-stops.ts';
import { Newcomers } from './newcomers.ts';
import { restartLoopId } from './restart-loop.ts';
import { routeEvidence } from './route-evidence.ts';
import type { ServerVerdict } from './servers-rule.ts';

/**
 * A server is out of service: it does not respond, is leaving, or stores nothing. All of these are one finding, which
 * thus lasts through the restart that repairs it. The meta and stream rules report the consequences.
 */
export function serverDown(): FindingRule {
  /** A write error lasts as long as the process. */
  const failedRuns = new Map<ServerName, ServerId | null>();
  const isCleanStop = cleanStops();
  const routesTo = routeEvidence();
  const newcomers = new Newcomers();
  return (input) => {
    newcomers.observe(input.model);
    return [...input.model.servers.values()].flatMap((server) => {
      const { name, health, presence } = server;
      const id = serverDownId(name);
      const routes = presence.kind === 'silent' ? routesTo(name, presence.since, input) : {};
      const verdict = absenceOf(server, input.model, isCleanStop(server, input)) ?? storeFailureOf(server, input);
      if (verdict === 'unknown') return unknown(id);
      if (verdict === 'good') return health === null && failedRuns.get(name) === server.id ? unknown(id) : [];
      if (verdict.code === 'writeError') failedRuns.set(name, server.id);
      const joined = verdict.since == null ? [] : newcomers.since(verdict.since, server, input.model);
      const values = {
        ...(verdict.code === 'serverSilent' ? routes : verdict.values),
        ...(joined.length > 0 && { joined }),
      };
      const subjects = [serverSubject(name)] as const;
      return bad({ id, subjects, causedBy: [restartLoopId(name)], raiseAfter: 1, ...verdict, values });
    });
  };
}

/** `null`: it is responding, and not leaving. */
function absenceOf(
  { name, presence, seenBy }: ServerModel,
  { metas, servers }: ClusterModel,
  isCleanStop: boolean,
): ServerVerdict | null {
  const common = { severity: 'P2', values: {} } as const;
  if (presence.kind === 'answering') return presence.leaving ? { ...common, code: 'serverLeaving' } : null;
  if (presence.kind === 'unknown') return 'unknown';
  const unheard: ServerVerdict | null =
    seenBy === undefined
      ? null
      : {
          ...common,
          code: 'serverUnheard',
          values: { seenBy },
          causedBy: [routeBrokenId(servers.get(seenBy)?.cluster ?? null)],
        };
  // A server that joins may be listed as a peer before it responds, and a leader sees a dead one for 2.5 s more.
  if (presence.kind === 'neverHeard')
    return unheard === null
      ? { ...common, code: 'serverAbsent', since: lastContact(metas, name), raiseAfter: 2 }
      : { ...unheard, raiseAfter: 3 };
  const { since, announced } = presence;
  if (announced !== null || isCleanStop) return { ...common, code: 'serverStopped', since };
  return { ...(unheard ?? { ...common, code: 'serverSilent' }), since };
}

/** JetStream is also off for a moment while a server shuts down, or is being removed (ms). */
const disabledFor: DurationMs = 10_000;

/**
 * A server disables JetStream when its Raft log meets a full disk, and stops a replica at any other write error.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L619
 */
function storeFailureOf(server: ServerModel, input: RuleInput): ServerVerdict {
  const { name, outOfStorage, health } = server;
  if (outOfStorage !== null) return { code: 'outOfStorage', severity: 'P1', values: {}, since: outOfStorage };
  const error = health?.errors.find(isWriteError);
  if (error) return { code: 'writeError', severity: 'P1', values: { reason: { text: error.text } } };
  const asOf = input.facts.servers.get(name)?.disabled?.at;
  if (asOf === undefined || !isDisabled(server, input)) return 'good';
  return { code: 'jetStreamDisabled', severity: 'P2', values: {}, holdFor: disabledFor, asOf };
}

export function isWriteError({ text }: HealthError): boolean {
  return text.includes('write error');
}

/** Whether JetStream is off on a server that should run it. A removed server should not. */
export function isDisabled(
  { name, id, domain, jetstream, metaRole }: ServerModel,
  { model, facts }: RuleInput,
): boolean {
  if (facts.servers.get(name)?.disabled?.id !== id || metaRole === 'notMember') return false;
  return jetstream === true || model.metas.get(domain)?.peers.some(({ server }) => server === name) === true;
}

/** When the meta leader last saw a server. */
function lastContact(metas: ClusterModel['metas'], name: ServerName): LocalMs | null {
  for (const { peers, asOf } of metas.values()) {
    const contact = peers.find(({ server }) => server === name)?.contact;
    if (asOf !== null && contact && 'age' in contact) return localMs(asOf - contact.age);
  }
  return null;
}
