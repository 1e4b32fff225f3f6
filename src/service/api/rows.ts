/** The model's rows as the API gives them. */
import type * as v from 'valibot';
import { pageHolder, type StopGrant } from '#domain/actions/maintenance/stop-grant.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { ConsumerModel, Presence, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInLameDuck, isLate, isNotResponding, isResponding } from '#domain/cluster/model/presence.ts';
import type { Behind } from '#domain/cluster/trends/behind.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import type { Translate } from '#text/translator.ts';
import { streamStateOf } from '#service/metrics/metrics.ts';
import { isoTime } from '#service/webhook/message.ts';
import type { consumerBody, GateBody, IncidentBody, serverBody, streamBody } from './schemas.ts';

export const timeOf = (ms: number | null) => (ms === null ? null : isoTime(ms));
const secondsOf = (ms: number | null = null) => (ms === null ? null : ms / 1000);
const countOf = (value: Count | null = null) => (typeof value === 'bigint' ? String(value) : value);

export function serverJson(server: ServerModel): v.InferOutput<typeof serverBody> {
  const { name, cluster, domain, version, presence, metaRole, totals } = server;
  return {
    name,
    cluster,
    domain,
    version,
    state: stateOf(presence),
    tags: server.id === null || server.isByLeaders ? null : [...server.tags],
    metaLeader: metaRole === 'unknown' ? null : metaRole === 'leader',
    streamReplicas: server.replicaCount,
    streamLeaders: server.leads,
    storageBytes: countOf(totals?.storage),
    memoryBytes: countOf(totals?.memory),
    started: timeOf(server.started),
    lastSeen: timeOf(server.lastSeen),
    asOf: timeOf(server.totalsAt),
  };
}

function stateOf(presence: Presence) {
  if (presence.kind === 'unknown') return null;
  if (isNotResponding(presence)) return 'not_responding';
  if (isInLameDuck(presence)) return 'lame_duck';
  return isLate(presence) ? 'late' : 'responding';
}

export function streamJson(stream: StreamModel): v.InferOutput<typeof streamBody> {
  const { domain, account, name, health, state, consumers } = stream;
  return {
    domain,
    account,
    name,
    state: health === 'unknown' ? null : streamStateOf(stream),
    ...groupJson(stream),
    configuredReplicas: stream.configuredReplicas,
    messages: countOf(state?.messages),
    bytes: countOf(state?.bytes),
    firstSequence: countOf(state?.firstSeq),
    lastSequence: countOf(state?.lastSeq),
    consumers: consumers?.complete === true ? consumers.count : null,
    asOf: timeOf(stream.asOf),
  };
}

export function consumerJson(consumer: ConsumerModel, behind: Behind | null): v.InferOutput<typeof consumerBody> {
  const { domain, account, name: stream } = streamPlace(consumer.stream);
  return {
    domain,
    account,
    stream,
    name: consumer.name,
    durable: consumer.config?.durable ?? null,
    paused: consumer.paused,
    ...groupJson(consumer),
    unprocessed: countOf(consumer.pending),
    outstandingAcks: countOf(consumer.ackPending),
    behindSeconds: secondsOf(behind?.least),
    behindSecondsAtMost: secondsOf(behind?.most),
    redelivered: countOf(consumer.redelivered),
    // Only a leader has pulls.
    waitingPulls: consumer.pending === null ? null : countOf(consumer.waiting),
    asOf: timeOf(consumer.asOf),
  };
}

function groupJson({ group: { leadership }, replicas }: StreamModel | ConsumerModel) {
  return {
    leader: leadership.kind === 'led' ? leadership.by : null,
    replicas: replicas.map(({ server, presence, mark }) => ({
      server,
      responding: presence.kind === 'unknown' ? null : isResponding(presence),
      inSync: mark === 'unknown' || !isResponding(presence) ? null : mark === 'ok',
    })),
  };
}

export function incidentJson(t: Translate, incident: Incident): IncidentBody {
  const { id, severity, phase, triage, since, findings } = incident;
  const cause = leadFinding(incident);
  const { title, steps } = describeFinding(t, cause);
  return {
    id,
    code: cause.code,
    severity,
    title,
    state: phase === 'open' ? (triage?.kind ?? phase) : phase,
    since: isoTime(since),
    steps: [...steps],
    findings: findings.filter((one) => one.phase === 'open').map((one) => findingJson(t, one)),
  };
}

function findingJson(t: Translate, finding: Finding): IncidentBody['findings'][number] {
  const { code, severity, subjects, count } = finding;
  const { title, evidence } = describeFinding(t, finding);
  return { code, severity, title, evidence, subjects: subjects.map(({ name }) => name), subjectCount: count };
}

export function grantJson(grant: StopGrant | undefined): GateBody['grant'] {
  if (grant === undefined) return null;
  const { server, person, holder, since, until } = grant;
  return {
    server,
    person,
    by: holder === pageHolder ? 'page' : 'script',
    since: isoTime(since),
    until: isoTime(until),
  };
}
