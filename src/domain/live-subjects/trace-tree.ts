import { isSentOn, isWholeTrace, type TraceEvent, type TraceReport } from './trace.ts';

/**
 * The kinds of connection, by the servers' numbering. All others are the server's own.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/client.go#L45-L60
 */
const connectionKinds: Readonly<Record<number, 'client' | 'route' | 'gateway' | 'leaf'>> = {
  0: 'client',
  1: 'route',
  2: 'gateway',
  4: 'leaf',
};

export type TraceStepKind =
  | 'mapping'
  | 'streamImport'
  | 'serviceImport'
  | 'stream'
  | 'client'
  | 'route'
  | 'gateway'
  | 'leaf'
  | 'internal';

export interface TraceStep {
  readonly kind: TraceStepKind;
  readonly event: TraceEvent;
  /** Subscribers that look alike are one step. */
  readonly count: number;
  /** The server that it leads to. `missing`: its report has not arrived. */
  readonly next: TraceStop | 'missing' | null;
}

/** A server on the way, and what it does with the message. */
export interface TraceStop {
  readonly report: TraceReport;
  readonly steps: readonly TraceStep[];
}

export interface TraceTree {
  /** The first server, and then any whose predecessor's report is missing. */
  readonly roots: readonly TraceStop[];
  readonly isWhole: boolean;
  /** Those that would store or get the message. */
  readonly streams: number;
  readonly subscribers: number;
  /** Without `allow_trace`, the servers say nothing of what happens behind an import. */
  readonly hasImport: boolean;
  readonly hasError: boolean;
}

export function traceTree(reports: readonly TraceReport[]): TraceTree {
  // A report is placed once, so that not even a false one can lead in a circle.
  const unplaced = new Set(reports.toSorted((a, b) => a.hop.length - b.hop.length));
  const stopOf = (report: TraceReport): TraceStop => {
    unplaced.delete(report);
    return { report, steps: stepsOf(report).map((step) => ({ ...step, next: nextOf(step.event) })) };
  };
  const nextOf = (event: TraceEvent): TraceStep['next'] => {
    if (!isSentOn(event)) return null;
    const report = [...unplaced].find(({ hop }) => hop === event.hop);
    return report === undefined ? 'missing' : stopOf(report);
  };
  const roots: TraceStop[] = [];
  for (const report of unplaced) roots.push(stopOf(report));
  const events = reports.flatMap((report) => report.events);
  const reached = events.filter(({ error, isUnwanted }) => error === '' && !isUnwanted).map(kindOf);
  return {
    roots,
    isWhole: isWholeTrace(reports),
    streams: reached.filter((kind) => kind === 'stream').length,
    subscribers: reached.filter((kind) => kind === 'client').length,
    hasImport: events.some(({ type }) => type === 'se' || type === 'si'),
    hasError: events.some(({ error }) => error !== ''),
  };
}

/** In the server's order, but with the links last, so that a server's own steps stand together. */
function stepsOf({ events }: TraceReport): readonly Omit<TraceStep, 'next'>[] {
  const steps = new Map<string, Omit<TraceStep, 'next'>>();
  for (const event of events) {
    const kind = kindOf(event);
    const key = JSON.stringify(event);
    if (kind !== null) steps.set(key, { kind, event, count: (steps.get(key)?.count ?? 0) + 1 });
  }
  return [...steps.values()].toSorted((a, b) => Number(isSentOn(a.event)) - Number(isSentOn(b.event)));
}

function kindOf({ type, kind }: TraceEvent): TraceStepKind | null {
  switch (type) {
    case 'sm':
      return 'mapping';
    case 'se':
      return 'streamImport';
    case 'si':
      return 'serviceImport';
    case 'js':
      return 'stream';
    case 'eg':
      return connectionKinds[kind] ?? 'internal';
    case 'in':
    case null:
      return null;
  }
}
