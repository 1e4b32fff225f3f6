import { keepMapIdentity } from '#domain/base/equality.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { groupByCause, type CauseGroup } from './causes.ts';
import { compareSeverity, type Finding } from './finding.ts';
import type { Incident, ReplicaRecovery } from './incident.ts';
import { serverDownId } from './subjects.ts';

export type Incidents = ReadonlyMap<string, Incident>;

/** A resolved incident stays for this long, as proof (ms). */
const resolvedFor: DurationMs = 300_000;
/** What is still wrong this long after its cause has cleared is a matter of its own (ms). */
const catchUpTime: DurationMs = 300_000;
const maxFindingsPerIncident = 60;

/** Follows each cause from its first finding to its recovery. Unchanged incidents keep their identity. */
export function advanceIncidents(before: Incidents, findings: readonly Finding[], model: ClusterModel): Incidents {
  const ongoing = [...before.values()].filter(({ phase }) => phase !== 'resolved');
  const byCause = new Map(ongoing.map((incident) => [incident.findings[0].id, incident]));
  const groups = groupByCause(
    findings,
    ongoing.flatMap((incident) =>
      incident.findings.filter(({ lastSeen }) => model.now - lastSeen < catchUpTime).map(quiet),
    ),
  );
  const next = new Map<string, Incident>();
  const merged = new Set<Incident>();
  // Causes that have an incident go first, so that no other takes its id.
  const hasIncident = ({ cause }: CauseGroup) => Number(byCause.has(cause.id));
  for (const group of groups.toSorted((a, b) => hasIncident(b) - hasIncident(a))) {
    const members = [group.cause, ...group.consequences].flatMap(({ id }) => byCause.get(id) ?? []);
    for (const member of members) merged.add(member);
    // A cause that is found late takes over the incident of its consequence.
    const known = members.find(({ id }) => !next.has(id));
    const id = known?.id ?? unusedId(group.cause.id, next, before);
    const since = known?.since ?? localMs(Math.max(group.cause.firstSeen, before.get(id)?.resolvedAt ?? 0));
    next.set(id, withReplicas({ id, since, triage: known?.triage ?? null, ...stateOf(group, known) }, model));
  }
  for (const incident of before.values()) {
    const rest = next.has(incident.id) || merged.has(incident) ? null : afterFindings(incident, findings, model);
    if (rest) next.set(rest.id, rest);
  }
  return keepMapIdentity(before, next);
}

/** The id may still belong to an incident that another cause has taken over. */
function unusedId(id: string, next: Incidents, before: Incidents): string {
  const isUsed = next.has(id) || (before.get(id)?.phase ?? 'resolved') !== 'resolved';
  return isUsed ? unusedId(`${id}+`, next, before) : id;
}

function stateOf(
  { cause, consequences }: CauseGroup,
  known: Incident | undefined,
): Pick<Incident, 'severity' | 'findings' | 'phase' | 'resolvedAt'> {
  const current = [cause, ...consequences];
  const ids = new Set(current.map(({ id }) => id));
  const cleared = known?.findings.filter(({ id }) => !ids.has(id)).map(quiet) ?? [];
  const [worst] = current.filter(({ phase }) => phase === 'open').sort(worstFirst);
  const others = [...consequences, ...cleared].sort(worstFirst).slice(0, maxFindingsPerIncident - 1);
  return {
    severity: worst?.severity ?? known?.severity ?? cause.severity,
    findings: [cause, ...others],
    phase: worst ? 'open' : 'recovering',
    resolvedAt: null,
  };
}

/** An incident whose findings have all cleared or moved on. `null`: it is no longer listed. */
function afterFindings(incident: Incident, current: readonly Finding[], model: ClusterModel): Incident | null {
  const { now, link } = model;
  if (incident.severity === 'advice') return null;
  if (incident.resolvedAt !== null) return Math.abs(now - incident.resolvedAt) < resolvedFor ? incident : null;
  const [cause, ...consequences] = incident.findings;
  const others = consequences.filter(({ id }) => !current.some((one) => one.id === id));
  const rest = withReplicas(
    { ...incident, phase: 'recovering', findings: [quiet(cause), ...others.map(quiet)] },
    model,
  );
  const { inSync = 0, of = 0 } = rest.replicas ?? {};
  const isCatchingUp = (inSync < of || link !== 'live') && now - lastBad(rest) < catchUpTime;
  return rest.replicas && isCatchingUp ? rest : { ...rest, phase: 'resolved', resolvedAt: now };
}

function lastBad({ findings }: Incident): LocalMs {
  return localMs(Math.max(...findings.map(({ lastSeen }) => lastSeen)));
}

function withReplicas(incident: Incident, model: ClusterModel): Incident {
  const [{ id, subjects }] = incident.findings;
  const [subject] = subjects;
  if (subject.kind !== 'server' || id !== serverDownId(subject.server)) return incident;
  return { ...incident, replicas: replicasOn(subject.server, model) };
}

function replicasOn(server: ReplicaRecovery['server'], { streams }: ClusterModel): ReplicaRecovery {
  let [inSync, of] = [0, 0];
  for (const { replicas } of streams.values()) {
    const replica = replicas.find((one) => one.server === server);
    if (replica) of += 1;
    if (replica?.mark === 'ok') inSync += 1;
  }
  return { server, inSync, of };
}

function quiet(finding: Finding): Finding {
  return finding.phase === 'quiet' ? finding : { ...finding, phase: 'quiet' };
}

/** Open ones first. */
function worstFirst(a: Finding, b: Finding): number {
  return (
    Number(a.phase === 'quiet') - Number(b.phase === 'quiet') ||
    compareSeverity(a.severity, b.severity) ||
    a.firstSeen - b.firstSeen
  );
}
