import { approximate, type Count } from '#domain/base/count.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { newestFirst, type PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import type { Readiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import { isOutage } from '#domain/cluster/incidents/incident.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { compareNames } from '#lib/compare-names.ts';
import { findingHeadline } from '#text/findings/finding-text.ts';
import { joinFacts } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import type { ReportDocument } from './report-document.ts';
import { notJudgedTexts, reportItems } from './report-items.ts';
import { ReportNames } from './report-names.ts';

/** The rows of the topics from which a report is made. */
export interface ReportSources {
  readonly cluster: { readonly name: string; readonly tenant?: AccountId };
  readonly readiness: Readiness;
  readonly servers: readonly ServerModel[];
  readonly streams: readonly StreamModel[];
  readonly incidents: readonly PastIncident[];
}

const maxIncidentsListed = 100;

const iso = (at: number) => new Date(at).toISOString();
const amountOf = (count: Count | null | undefined) => (count == null ? null : approximate(count));

/** Copies field by field, so that nothing gets into the report that is not named here. */
export function buildReport(t: Translate, sources: ReportSources, replacesNames: boolean): ReportDocument {
  const { cluster, readiness } = sources;
  const names = new ReportNames(replacesNames);
  // First, so that the evidence of findings uses their aliases.
  const servers = sources.servers.toSorted((a, b) => compareNames(a.name, b.name)).map((one) => serverRow(one, names));
  const streams = sources.streams.toSorted(compareStreams).map((one) => streamRow(t, one, names));
  return {
    version: 1,
    cluster: names.of('cluster', cluster.name),
    account: cluster.tenant === undefined ? null : names.of('account', cluster.tenant),
    asOf: iso(readiness.asOf),
    watchedSince: iso(readiness.since),
    namesReplaced: replacesNames,
    settled: readiness.items.every(({ gap }) => gap !== 'starting'),
    items: reportItems(t, readiness, names),
    notJudged: notJudgedTexts(t, cluster.tenant !== undefined),
    servers,
    links:
      readiness.links?.map(({ kind, from, to, state, rtt }) => ({
        kind,
        from: names.of('server', from),
        to: to && names.of('server', to),
        connected: state === 'unknown' ? null : state === 'both' || state === 'oneEnd',
        rttMs: rtt,
      })) ?? null,
    streams,
    incidents: newestFirst(sources.incidents)
      .slice(0, maxIncidentsListed)
      .map((one) => incidentRow(t, one, names)),
  };
}

function serverRow(server: ServerModel, names: ReportNames): ReportDocument['servers'][number] {
  const { presence } = server;
  const current = isResponding(presence) ? server : null;
  return {
    name: names.of('server', server.name),
    version: server.version,
    cluster: server.cluster && names.of('cluster', server.cluster),
    domain: names.of('domain', server.domain),
    tags: server.tags.map((tag) => names.of('tag', tag)),
    responding: presence.kind === 'unknown' ? null : isResponding(presence),
    metaLeader: server.metaRole === 'leader',
    streamReplicas: server.replicaCount,
    streamLeaders: server.leads,
    storageBytes: amountOf(current?.totals?.storage),
    memoryBytes: amountOf(current?.load?.memory),
    slowConsumers: amountOf(current?.load?.slowConsumers),
  };
}

function streamRow(t: Translate, stream: StreamModel, names: ReportNames): ReportDocument['streams'][number] {
  const { leadership } = stream.group;
  return {
    name: names.stream(stream),
    state: t(`model:health.${conditionOf(stream)}`),
    configuredReplicas: stream.configuredReplicas,
    leader: leadership.kind === 'led' ? names.of('server', leadership.by) : null,
    servers: stream.replicas.flatMap(({ server }) => (server === null ? [] : names.of('server', server))),
    messages: amountOf(stream.state?.messages),
    bytes: amountOf(stream.state?.bytes),
    consumers: stream.consumers?.complete ? stream.consumers.count : null,
  };
}

function incidentRow(t: Translate, incident: PastIncident, names: ReportNames): ReportDocument['incidents'][number] {
  const { begin, end, unseenSince } = incident;
  const last = end?.at ?? unseenSince;
  const times = {
    from: iso(begin.at),
    to: last === null ? null : iso(last),
    exact: begin.kind === 'seen' && end?.kind !== 'unseen' && unseenSince === null,
  };
  if ('code' in incident) {
    const finding = names.finding(incident);
    return { title: findingHeadline(t, finding).problem, ...times, affected: finding.subjects.map(({ name }) => name) };
  }
  const { servers, unavailable } = incident;
  const streams = (state: 'unavailable' | 'degraded', { count } = incident[state]) =>
    count === 0 ? '' : t(`audit:incident.${state}`, { count });
  const kind = t(isOutage(incident) ? 'audit:incident.outage' : 'report:serverDown');
  return {
    title: joinFacts([kind, streams('unavailable'), streams('degraded')]),
    ...times,
    affected: [
      ...servers.map(({ name }) => names.of('server', name)),
      ...unavailable.named.map((one) => names.stream(one)),
    ],
  };
}
