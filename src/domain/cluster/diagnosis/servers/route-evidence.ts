import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';

/** A server may have lived for one more liveness poll, and a poll of the routes waits a second for it (ms). */
const lastBreath: DurationMs = 3500;
/** Routes that are found closed later than this may have timed out (ms). */
const promptly: DurationMs = 20_000;

/**
 * What became of the routes to a server that is not responding. `closed`: at once, as the operating system does when a
 * process ends. `open`: they outlive it. `closedLater`: they did for a while. `unknown`: they were not polled in time.
 */
export type RouteFate = 'closed' | 'open' | 'closedLater' | 'unknown';

interface Known {
  readonly since: LocalMs;
  readonly fate: RouteFate;
}

/** Tells a dead server from a frozen one. Returns a function that gives the values for its finding. */
export function routeEvidence(): (name: ServerName, since: LocalMs, sources: RuleSources) => Finding['values'] {
  const fates = new Map<ServerName, Known>();
  return (name, since, sources) => {
    const survey = sources.links();
    const routes = survey?.value.links.filter(({ kind }) => kind === 'route') ?? [];
    const own = routes.filter(({ from, to }) => from === name || to === name);
    const open = own.filter(({ state }) => state === 'oneEnd').length;
    const closed = own.filter(({ state }) => state === 'ended').length;
    const known = fates.get(name);
    const before = known?.since === since ? known.fate : 'unknown';
    const fate = nextFate(before, open, closed, survey === null ? 0 : survey.asOf - since);
    fates.set(name, { since, fate });
    const cluster = sources.model.servers.get(name)?.cluster;
    const others = routes.filter(
      ({ fromCluster, endStatuses }) => fromCluster === cluster && !endStatuses.includes('silent'),
    );
    const isMeshed = others.length > 0 && others.every(({ state }) => state === 'both');
    return { routes: fate, witnesses: fate === 'open' ? open : closed, meshed: Number(isMeshed) };
  };
}

/** `delay`: from the server's last response to the latest poll of the routes. */
function nextFate(before: RouteFate, open: number, closed: number, delay: DurationMs): RouteFate {
  if (open > 0) return delay > lastBreath ? 'open' : 'unknown';
  if (closed === 0 || delay <= 0) return before === 'open' ? 'unknown' : before;
  if (before === 'unknown') return delay < promptly ? 'closed' : 'unknown';
  return before === 'open' ? 'closedLater' : before;
}
