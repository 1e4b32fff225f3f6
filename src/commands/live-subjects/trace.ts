import type { QueryingPage } from '#domain/account/querying-page.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import {
  isWholeTrace,
  tenantTrace,
  type TraceArgs,
  type TraceOutcome,
  type TraceReport,
} from '#domain/live-subjects/trace.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { traceReport } from '#wire/ops/trace-report.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admit, nothingToCheck } from '#commands/interlock/interlock.ts';
import { destinationOf, sendAndListen } from './send.ts';

/** How long missing reports are awaited (ms). */
const wait: DurationMs = 3000;
const maxReports = 500;

/** Has the servers report the way that a message would take. None of them stores it, or delivers it to a NATS client. */
export async function trace(
  deps: PipelineDeps,
  args: TraceArgs,
  signal: AbortSignal,
  { service }: Pick<QueryingPage, 'service'>,
): Queried<TraceOutcome> {
  const destination = await destinationOf(deps, { ...args, headers: [] }, signal);
  if (!destination.ok) return destination;
  const { transport } = destination.value;
  const admitted = await admit(deps, [], nothingToCheck);
  if (!admitted.ok) return admitted;
  // Nothing is awaited from here to the sending, so it is this server that gets the message.
  if (transport.server === null) return err({ kind: 'notLive' });
  // An older server would deliver it. A newer one passes it on to no older one, and reports that.
  // https://github.com/nats-io/nats-server/blob/v2.15.4/server/client.go#L3956-L3970
  if (!hasFeature(transport.server.version, 'traces')) return ok({ kind: 'refused', why: 'oldServer' });
  // Servers call the subscriptions of MQTT sessions as they call their own, whether or not it is a trace.
  // https://github.com/nats-io/nats-server/blob/v2.15.4/server/client.go#L3983
  const streams = [...(deps.model()?.streams.values() ?? [])];
  if (streams.some(({ key, account }) => account === args.account && isSystemMade(key)))
    return ok({ kind: 'refused', why: 'mqtt' });
  const reports: TraceReport[] = [];
  const sent = await sendAndListen(deps, admitted.value.sender, destination.value, {
    message: (inbox) => ({
      headers: [
        ['Nats-Trace-Dest', inbox],
        ['Nats-Trace-Only', 'true'],
      ],
      body: new Uint8Array(),
      reply: null,
    }),
    wait,
    take: ({ payload }) => {
      const report = traceReport.read(payload);
      if (report.ok) reports.push(report.value);
      return reports.length >= maxReports || isWholeTrace(reports);
    },
  });
  if (!sent.ok) return sent;
  if (service?.tenant === undefined) return ok({ kind: 'traced', reports });
  const ownStreams = streams.map(({ name }) => name);
  return ok({ kind: 'traced', reports: tenantTrace(reports, args.account, ownStreams) });
}
