import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { leaderOf } from '#domain/actions/preconditions/group.ts';
import { hasHealthyReplicas } from '#domain/cluster/model/health.ts';

/** In the order in which a URL holds them, so new ones go last. */
const storedFigures = [
  ...(['servers', 'streams', 'healthy', 'consumers', 'replicas', 'leaders'] as const),
  ...(['peers', 'tolerance', 'allReplicas'] as const),
];
export type ComparedFigure = (typeof storedFigures)[number];

/** `null`: unknown. `replicas` and `leaders` are those of one server, and unknown without one. */
export type ComparedFigures = Readonly<Partial<Record<ComparedFigure, number | null>>>;

/** The figures that are compared before and after a maintenance. */
export function figuresOf(
  { servers, streams, metas }: EvacuationCluster,
  server: ServerName | null,
  domain: DomainName,
): ComparedFigures {
  const count = (test: (stream: StreamModel) => boolean) => streams.filter(test).length;
  const quorum = metas.find((meta) => meta.domain === domain)?.quorum;
  return {
    servers: servers.filter(({ presence }) => isInService(presence)).length,
    streams: streams.length,
    healthy: count(hasHealthyReplicas),
    consumers: streams.reduce((sum, { consumers }) => sum + (consumers?.count ?? 0), 0),
    replicas: server === null ? null : count(({ replicas }) => replicas.some((one) => one.server === server)),
    leaders: server === null ? null : count((stream) => leaderOf(stream) === server),
    peers: quorum?.of ?? null,
    tolerance: quorum?.have == null ? null : Math.max(0, quorum.have - quorum.need),
    allReplicas: streams.reduce((sum, { replicas }) => sum + replicas.length, 0),
  };
}

export function writeFigures(figures: ComparedFigures): string {
  return storedFigures.map((figure) => figures[figure] ?? '').join('.');
}

/** Reads what {@link writeFigures} wrote, also with fewer figures. Returns none for any other text. */
export function readFigures(text: string): ComparedFigures {
  const parts = /^\d{1,9}(\.\d{0,9}){3,8}$/.test(text) ? text.split('.') : [];
  return Object.fromEntries(storedFigures.flatMap((figure, at) => (parts[at] ? [[figure, Number(parts[at])]] : [])));
}
