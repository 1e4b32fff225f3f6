/*
 * A route that stops carrying data stays listed at both ends until its pings time out, which takes a minute or more. But both
 * ends count its messages. So a route is stalled if one end has not received what the other had sent a second earlier.
 *
 * With `no_fast_producer_stall`, a server also counts messages that it drops. Whatever was missing at a time after which the
 * route still delivered is therefore not held against it.
 */
import { compare, subtract, type Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { RouteTraffic } from '#domain/cluster/facts/link-reports.ts';
import type { Cut } from '#domain/cluster/model/usable-votes.ts';
import { freshReport, type TopologySource } from './link-status.ts';

/** A working route delivers a message within this time (ms). */
const deliveryTime: DurationMs = 1000;

/** A server's latest reports, newest first. */
type Reports = readonly [RouteTraffic, ...RouteTraffic[]];

/** The pairs of responding servers whose route has stalled in at least one direction. */
export function stalledRoutes(source: TopologySource): readonly Cut[] {
  const ends = [...source.servers.keys()].toSorted().flatMap((name) => {
    const reports = reportsOf(source, name);
    return reports === null ? [] : [{ name, reports }];
  });
  return ends.flatMap((one, at) =>
    ends
      .slice(at + 1)
      .filter((other) => isStalled(one.reports, other.reports) || isStalled(other.reports, one.reports))
      .map((other): Cut => [one.name, other.name]),
  );
}

/** Those of the server's present run. `null`: it has no fresh one. */
function reportsOf(source: TopologySource, name: ServerName): Reports | null {
  const fresh = freshReport(source, source.reports.routes, name);
  const [latest, ...earlier] = (source.reports.traffic.get(name) ?? []).filter(
    ({ stamp }) => stamp.id === fresh?.stamp.id,
  );
  return latest === undefined ? null : [latest, ...earlier];
}

function isStalled(sender: Reports, receiver: Reports): boolean {
  const sentIn = (report: RouteTraffic | undefined) => report?.sent.get(receiver[0].stamp.id);
  const receivedIn = (report: RouteTraffic) => report.received.get(sender[0].stamp.id);
  const received = receivedIn(receiver[0]);
  const sentEarlier = sentIn(sender.find(({ stamp }) => receiver[0].stamp.at - stamp.at >= deliveryTime));
  const sentLately = sentIn(sender[0]);
  if (received === undefined || sentEarlier === undefined || sentLately === undefined) return false;

  const beforeLastDelivery = receiver.find((report) => receivedIn(report) !== received);
  const dropped = beforeLastDelivery
    ? missingOf(sentIn(nearestTo(sender, beforeLastDelivery.stamp.at)), receivedIn(beforeLastDelivery))
    : 0;
  // Both counts are needed, because they begin again when the route reconnects.
  return [sentEarlier, sentLately].every((sent) => compare(missingOf(sent, received), dropped) > 0);
}

function missingOf(sent: Count = 0, received: Count = 0): Count {
  return compare(sent, received) > 0 ? subtract(sent, received) : 0;
}

function nearestTo(reports: Reports, at: LocalMs): RouteTraffic {
  const distance = ({ stamp }: RouteTraffic) => Math.abs(stamp.at - at);
  return reports.reduce((best, report) => (distance(report) < distance(best) ? report : best));
}
