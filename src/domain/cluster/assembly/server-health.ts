import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import type { ServerHealth } from '#domain/cluster/model/cluster-model.ts';
import type { ServerSnapshot } from './server-snapshots.ts';

/** Servers are polled at least every 30 s, so an older report (ms) is stale. */
const maxReportAge: DurationMs = 90_000;
/** Per server. One that has just started reports an error for each of its streams. */
const maxErrors = 50;

/** The self-reported health of a responding server's current run. `before`: the previous value. */
export function serverHealthOf(
  { facts, responding }: ServerSnapshot,
  before: ServerHealth | null,
  now: LocalMs,
): ServerHealth | null {
  const report = facts?.health;
  if (!report || !responding || report.stamp.id !== facts.info?.id || now - report.stamp.at > maxReportAge) return null;
  const { status, errors } = report.value;
  if (status === 'unknown') return null;
  const ok = status === 'ok';
  return {
    ok,
    errors: errors.toSorted(byName).slice(0, maxErrors),
    count: errors.length,
    since: before?.ok === ok ? before.since : report.stamp.at,
    asOf: report.stamp.at,
  };
}

/** Servers return the errors in random order. */
function byName(a: HealthError, b: HealthError): number {
  return nameOf(a) < nameOf(b) ? -1 : 1;
}

function nameOf({ account, stream, consumer, text }: HealthError): string {
  return [account, stream, consumer, text].join('\n');
}
