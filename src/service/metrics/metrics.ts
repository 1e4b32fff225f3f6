import type { LocalMs } from '#domain/base/time.ts';
import { isIntended, isProblem, leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf, type Condition } from '#domain/cluster/model/health.ts';
import { isInLameDuck, isResponding } from '#domain/cluster/model/presence.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import type { Situation } from '#service/webhook/announcer.ts';
import type { Webhook } from '#service/webhook/webhook.ts';

export const metricsType = 'text/plain; version=0.0.4; charset=utf-8';

/** Leaf nodes can number thousands. Beyond this, only `conclave_servers` counts them. */
export const maxNamed = 500;

export interface ClusterMetrics {
  /** MetricLabels every sample. `null`: the service has no other cluster. */
  readonly context: string | null;
  readonly metrics: readonly Metric[];
}

export interface MetricsInput {
  readonly view: Situation['view'];
  readonly webhook: Pick<Webhook, 'status' | 'attempts'> | null;
  readonly isStateFailing?: boolean;
  readonly now: LocalMs;
  /** Those of each stream and consumer, if they are wanted. */
  readonly ofAssets?: (model: ClusterModel) => readonly Metric[];
}

export type MetricLabels = Readonly<Record<string, string>>;
/** `null` is unknown, and is left out. */
type Sample = readonly [labels: MetricLabels, value: number | boolean | null];

export interface Metric {
  readonly suffix: string;
  readonly help: string;
  readonly samples: readonly Sample[];
}

export const streamStates: Readonly<Record<Exclude<Condition, 'sealed' | 'damaged'>, string>> = {
  healthy: 'healthy',
  catchingUp: 'catching_up',
  reduced: 'degraded',
  electing: 'electing',
  leaderless: 'leaderless',
  noQuorum: 'no_quorum',
  unreachable: 'unavailable',
  unknown: 'unknown',
  full: 'full',
  stalled: 'stalled',
};

/** The state that the pages show. A sealed stream is as it is meant to be, and so counts as healthy. A damaged one counts as degraded. */
export function streamStateOf(stream: StreamModel): string {
  const condition = conditionOf(stream);
  if (condition === 'damaged') return streamStates.reduced;
  return streamStates[condition === 'sealed' ? 'healthy' : condition];
}

/** In the Prometheus text format. */
export function renderMetrics(clusters: readonly ClusterMetrics[]): string {
  // The format allows each metric once, with all its samples together.
  const merged = new Map<string, Metric>();
  for (const cluster of clusters) {
    const own = cluster.context === null ? {} : { context: cluster.context };
    for (const { suffix, help, samples } of cluster.metrics) {
      const labelled = samples.map(([labels, value]): Sample => [{ ...own, ...labels }, value]);
      merged.set(suffix, metric(suffix, help, [...(merged.get(suffix)?.samples ?? []), ...labelled]));
    }
  }
  return [...merged.values()].map(metricText).join('');
}

export function metricsOf({ view, webhook, isStateFailing, now, ofAssets }: MetricsInput): readonly Metric[] {
  const model = view?.model;
  const isLive = model?.link === 'live' && (model.rounds.get('liveness')?.answered.length ?? 0) > 0;
  const seen = [...(model?.servers.values() ?? [])].flatMap(({ lastSeen }) => lastSeen ?? []);
  const newest = seen.length > 0 ? seen.reduce((a, b) => (a > b ? a : b)) : null;
  return [
    metric('connected', 'Whether a server responded to the latest poll.', [[{}, isLive]]),
    metric('cluster_info', 'The name of the cluster.', view ? [[{ cluster: view.cluster.name }, 1]] : []),
    metric('data_age_seconds', 'Time since any server was last seen.', [[{}, newest && age(now, newest)]]),
    metric(
      'poll_age_seconds',
      'Time since the latest poll of each kind that got a response.',
      [...(model?.rounds.values() ?? [])].map(({ request, endedAt, answered }) => [
        { poll: request },
        answered.length > 0 ? age(now, endedAt) : null,
      ]),
    ),
    metric('state_failing', 'Whether the state folder cannot be written.', [[{}, isStateFailing ?? null]]),
    // Without a connection, these would be the last known values, which Prometheus would record as current.
    ...(isLive ? clusterMetrics(model) : []),
    ...(isLive && view?.incidents ? incidentMetrics([...view.incidents.values()]) : []),
    ...(isLive && ofAssets ? ofAssets(model) : []),
    ...(webhook ? webhookMetrics(webhook) : []),
  ];
}

function clusterMetrics({ link, servers, metas, streams, summary }: ClusterModel): readonly Metric[] {
  const all = [...servers.values()];
  const known = all.filter(({ presence }) => presence.kind !== 'unknown').slice(0, maxNamed);
  const groups = [...metas.values()].slice(0, maxNamed);
  const serverStates = all.map(({ presence }) => {
    if (isResponding(presence)) return isInLameDuck(presence) ? 'lame_duck' : 'responding';
    return presence.kind === 'unknown' ? 'unknown' : 'not_responding';
  });
  const unnamed = { not_responding: countUnnamedServers({ link, metas }) };
  const states =
    summary.reading === null && summary.listing?.isListed !== false ? [...streams.values()].map(streamStateOf) : null;
  return [
    metric(
      'servers',
      'Servers by state.',
      countEach('state', ['responding', 'lame_duck', 'not_responding', 'unknown'], serverStates, unnamed),
    ),
    metric(
      'server_up',
      'Whether the server responds.',
      known.map(({ name, presence }) => [{ server: name }, isResponding(presence)]),
    ),
    metric(
      'meta_has_leader',
      'Whether the meta group has a leader.',
      groups.map(({ domain, leadership: { kind } }) => [{ domain }, kind === 'unknown' ? null : kind === 'led']),
    ),
    metric(
      'meta_spare_peers',
      'Responding peers of the meta group beyond its quorum. Negative without quorum.',
      groups.map(({ domain, quorum: { have, need } }) => [{ domain }, have === null ? null : have - need]),
    ),
    metric('streams', 'Streams by state.', states ? countEach('state', Object.values(streamStates), states) : []),
  ];
}

function incidentMetrics(incidents: readonly Incident[]): readonly Metric[] {
  const ongoing = incidents.filter((one) => one.phase !== 'resolved' && !isIntended(one));
  const problems = ongoing.filter(isProblem).map(({ severity }) => severity);
  const open = ongoing.flatMap(({ findings }) => findings.filter(({ phase }) => phase === 'open'));
  // A finding with two causes is in two incidents.
  const findings = [...new Map(open.map((finding) => [finding.id, finding])).values()];
  const labelled = ongoing
    .filter(({ severity }) => severity !== 'advice')
    .map((incident) => ({
      code: leadFinding(incident).code,
      severity: incident.severity,
      state: incident.phase === 'open' ? (incident.triage?.kind ?? 'open') : incident.phase,
    }));
  return [
    metric(
      'problems',
      'Open incidents that are neither muted nor accepted.',
      countEach('severity', ['P1', 'P2', 'P3'], problems),
    ),
    metric('incidents', 'Incidents that are not resolved.', countAlike(labelled)),
    metric('findings', 'Open findings.', countAlike(findings.map(({ code, severity }) => ({ code, severity })))),
  ];
}

function webhookMetrics({ status, attempts }: NonNullable<MetricsInput['webhook']>): readonly Metric[] {
  const { lastSuccess, lastFailure, isFailing, waiting, dropped } = status;
  const results = Object.entries(attempts).map(([result, count]): Sample => [{ result }, count]);
  return [
    metric('webhook_attempts_total', 'Requests to the webhook.', results),
    metric('webhook_failing', 'Whether the latest request failed.', [
      [{}, lastSuccess === null && lastFailure === null ? null : isFailing],
    ]),
    metric('webhook_waiting_messages', 'Messages that the receiver has not accepted yet.', [[{}, waiting]]),
    metric('webhook_dropped_total', 'Messages that were discarded without being delivered.', [[{}, dropped]]),
    metric('webhook_last_success_timestamp_seconds', 'When the receiver last accepted a message.', [
      [{}, lastSuccess && lastSuccess / 1000],
    ]),
  ];
}

function age(now: LocalMs, then: LocalMs): number {
  return Math.max(now - then, 0) / 1000;
}

function countEach(
  label: string,
  kinds: readonly string[],
  values: readonly string[],
  unlisted: Readonly<Record<string, number>> = {},
): readonly Sample[] {
  return kinds.map((kind) => [
    { [label]: kind },
    values.filter((value) => value === kind).length + (unlisted[kind] ?? 0),
  ]);
}

function countAlike(rows: readonly MetricLabels[]): readonly Sample[] {
  const counts = new Map<string, readonly [MetricLabels, number]>();
  for (const labels of rows) counts.set(labelText(labels), [labels, (counts.get(labelText(labels))?.[1] ?? 0) + 1]);
  return [...counts.values()];
}

function metric(suffix: string, help: string, samples: readonly Sample[]): Metric {
  return { suffix, help, samples };
}

function metricText({ suffix, help, samples }: Metric): string {
  const name = `conclave_${suffix}`;
  const lines = samples.flatMap(([labels, value]) =>
    value === null ? [] : [`${name}${labelText(labels)} ${String(Number(value))}\n`],
  );
  const type = suffix.endsWith('_total') ? 'counter' : 'gauge';
  return lines.length === 0 ? '' : `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
}

function labelText(labels: MetricLabels): string {
  const pairs = Object.entries(labels).map(
    ([name, value]) => `${name}="${value.replaceAll(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`,
  );
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}
