import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { DurationMs } from '#domain/base/time.ts';
import {
  isWholeTrace,
  tenantTrace,
  type TraceArgs,
  type TraceOutcome,
  type TraceReport,
} from '#domain/live-subjects/trace.ts';
import { doubtfulServers } from '#domain/live-subjects/trace-versions.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { traceReport } from '#wire/ops/trace-report.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admit, nothingToCheck } from '#commands/interlock/interlock.ts';
import { readLinks } from './read-links.ts';
import { destinationOf, sendAndListen } from './send.ts';

/** How long missing reports are awaited (ms). */
const wait: DurationMs = 3000;
const maxReports = 500;

/** Has the servers report the way that a message would take. None of them delivers or stores it. */
export async function trace(
  deps: PipelineDeps,
  args: TraceArgs,
  signal: AbortSignal,
  { service }: Pick<QueryingPage, 'service'>,
): Queried<TraceOutcome> {
  const destination = await destinationOf(deps, { ...args, headers: [] }, signal);
  if (!destination.ok) return destination;
  if (deps.level === 'account') return ok({ kind: 'refused', servers: [] });
  const { transport } = destination.value;
  const admitted = await admit(deps, [], nothingToCheck);
  if (!admitted.ok) return admitted;
  const links = await readLinks(
    deps,
    (lists) => !transport.server || doubtfulServers(transport.server, lists).length === 0,
  );
  // Nothing is awaited from here to the sending, so it is this server that gets the message.
  if (transport.server === null) return err({ kind: 'notLive' });
  const servers = doubtfulServers(transport.server, links);
  const isTenant = service?.tenant !== undefined;
  if (servers.length > 0) return ok({ kind: 'refused', servers: isTenant ? [] : servers });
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
  if (!isTenant) return ok({ kind: 'traced', reports });
  const ownStreams = [...(deps.model()?.streams.values() ?? [])].map(({ name }) => name);
  return ok({ kind: 'traced', reports: tenantTrace(reports, args.account, ownStreams) });
}
