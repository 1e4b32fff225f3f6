import type { AccountId } from '#domain/base/ids.ts';

export interface TraceArgs {
  readonly account: AccountId;
  readonly subject: string;
}

/**
 * One thing that a server has done with the message. A text that it does not report is empty.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/msgtrace.go#L45-L135
 */
export interface TraceEvent {
  /** Received, mapped, exported as a stream, imported as a service, taken by JetStream, sent on. `null`: none of them. */
  readonly type: 'in' | 'sm' | 'se' | 'si' | 'js' | 'eg' | null;
  /** Of the connection that it comes from or goes to, by the servers' numbering. */
  readonly kind: number;
  /** Of that connection, or of the stream. */
  readonly name: string;
  readonly account: string;
  /** The subject that it arrives on or is changed to, or that of the subscription. */
  readonly subject: string;
  readonly queue: string;
  /** Names the report of the server that it is sent on to. */
  readonly hop: string;
  readonly error: string;
  /** The stream would drop it, because no consumer is interested. */
  readonly isUnwanted: boolean;
}

/** What one server says of one arrival of the message. */
export interface TraceReport {
  readonly server: string;
  readonly cluster: string;
  /** Empty on the server that it was sent to. */
  readonly hop: string;
  /** The first is the arrival. */
  readonly events: readonly TraceEvent[];
}

export type TraceOutcome =
  | { readonly kind: 'traced'; readonly reports: readonly TraceReport[] }
  /** Nothing was sent, because the server is too old for traces, or would deliver one to clients of MQTT. */
  | { readonly kind: 'refused'; readonly why: 'oldServer' | 'mqtt' };

/** Whether the message has gone on to another server, which owes a report. */
export const isSentOn = ({ hop, error }: TraceEvent) => hop !== '' && error === '';

/** Reports arrive in any order, so their number does not tell. */
export function isWholeTrace(reports: readonly TraceReport[]): boolean {
  const reported = new Set(reports.map(({ hop }) => hop));
  const areAllReported = (events: readonly TraceEvent[]) =>
    events.filter(isSentOn).every(({ hop }) => reported.has(hop));
  return reported.has('') && reports.every(({ events }) => areAllReported(events));
}

/** Leaves out the names and subjects of other accounts. A stream's event names no account, so it is known by its name. */
export function tenantTrace(
  reports: readonly TraceReport[],
  account: AccountId,
  streams: readonly string[],
): readonly TraceReport[] {
  return reports.map((report) => ({
    ...report,
    events: report.events.map((event) => {
      const isOwn = (event.account || report.events[0]?.account) === account;
      if (isOwn && (event.type !== 'js' || streams.includes(event.name))) return event;
      return { ...event, name: '', account: '', subject: '', queue: '' };
    }),
  }));
}
