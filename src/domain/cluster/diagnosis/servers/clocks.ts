import type { ServerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serversRule } from './servers-rule.ts';

/** How far a server's clock is ahead of Conclave's. */
interface ClockOffset {
  readonly server: ServerModel;
  readonly offset: DurationMs;
}

/** A delay makes a clock look slow, so of this many STATSZ the fastest counts. */
const sampleCount = 3;

interface Readings {
  readonly id: ServerId;
  readonly at: LocalMs;
  readonly offsets: readonly DurationMs[];
}

/**
 * A server's clock differs from the median of all. Conclave's own clock only decides between two equal groups. Response
 * times are allowed for, so that neither distance nor load looks like skew.
 */
export function clocksApart(): FindingRule {
  let readings: ReadonlyMap<ServerName, Readings> = new Map();
  let offsets: readonly ClockOffset[] = [];
  const rule = serversRule('clocksApart', ({ server, threshold, reaches }) => {
    const own = offsets.find((one) => one.server === server);
    const usual = medianOf(offsets);
    if (own === undefined || usual === undefined || offsets.length < 2) return 'unknown';
    const apart = Math.abs(own.offset - usual.offset);
    const certain = apart - Math.max(server.responseTime ?? 0, usual.server.responseTime ?? 0);
    if (own === usual || !reaches(certain, 'clock-skew-warn')) return 'good';
    const [ahead, behind] = own.offset > usual.offset ? [server, usual.server] : [usual.server, server];
    return {
      code: 'clocksApart',
      severity: certain >= threshold('clock-skew-critical') ? 'P2' : 'P3',
      weight: apart,
      values: { ahead: ahead.name, behind: behind.name, apart: { duration: apart } },
      // A step of Conclave's own clock reaches the servers' readings one after another.
      holdFor: 25_000,
    };
  });
  return (input) => {
    readings = withLatest(readings, input.model, input.facts);
    offsets = [...input.model.servers.values()]
      .flatMap((server) => {
        const known = readings.get(server.name)?.offsets ?? [];
        return known.length < sampleCount ? [] : [{ server, offset: Math.max(...known) }];
      })
      .sort((a, b) => a.offset - b.offset);
    return rule(input);
  };
}

function withLatest(before: ReadonlyMap<ServerName, Readings>, { servers }: ClusterModel, facts: ClusterFacts) {
  const readings = new Map<ServerName, Readings>();
  for (const { name, presence } of servers.values()) {
    const stamp = facts.servers.get(name)?.statsz[0]?.stamp;
    if (stamp === undefined || !isResponding(presence)) continue;
    const { id, at, time } = stamp;
    const known = before.get(name);
    const earlier = known?.id === id ? known.offsets : [];
    readings.set(name, known?.at === at ? known : { id, at, offsets: [...earlier, time - at].slice(-sampleCount) });
  }
  return readings;
}

function medianOf(sorted: readonly ClockOffset[]): ClockOffset | undefined {
  const middle = (sorted.length - 1) / 2;
  const [lower, upper] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  return lower && upper && Math.abs(upper.offset) < Math.abs(lower.offset) ? upper : lower;
}
