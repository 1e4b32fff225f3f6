import { add, type Count } from '#domain/base/count.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { Counters } from './counters.ts';
import { serversRule, type Complaint, type Judged } from './servers-rule.ts';

export function slowConsumerRules(): readonly FindingRule[] {
  return [
    // Every version reports this total, which includes the links.
    recentlySlow({ code: 'slowConsumers', severity: 'P3', causedBy: ['slowConsumerLinks'] }, ({ server }) =>
      server.load && server.loadAt !== null ? { counter: server.load.slowConsumers, at: server.loadAt } : null,
    ),
    recentlySlow({ code: 'slowConsumerLinks', severity: 'P2' }, ({ varz }) => {
      const { routes = 0, gateways = 0, leafs = 0 } = varz?.slowLinks ?? {};
      return varz && { counter: add(add(routes, gateways), leafs), at: varz.asOf };
    }),
  ];
}

/** The others keep writing to a server that hangs, until its routes have missed their pings (ms). */
const hangsFor: DurationMs = 120_000;

function hasJustLostServer({ servers, now }: ClusterModel): boolean {
  return [...servers.values()].some(
    ({ presence }) => presence.kind === 'silent' && presence.announced === null && now - presence.since < hangsFor,
  );
}

/** Counts only new slow consumers, and not while the link to a server that has stopped responding explains them. */
function recentlySlow(
  finding: Pick<Complaint, 'code' | 'severity' | 'causedBy'>,
  read: (judged: Judged) => { readonly counter: Count; readonly at: LocalMs } | null,
): FindingRule {
  const counters = new Counters();
  let excusedUntil = localMs(-Infinity);
  return serversRule(finding.code, (judged, { model }) => {
    const { server, threshold } = judged;
    if (hasJustLostServer(model)) excusedUntil = model.now;
    const sample = read(judged);
    if (sample === null) return 'unknown';
    if (sample.at <= excusedUntil) {
      counters.forget(server);
      return 'unknown';
    }
    const growth = counters.read(server, sample.counter, sample.at, threshold('slow-consumers-window'));
    if (growth === null) return 'unknown';
    if (growth.by === 0 || growth.by < threshold('slow-consumers')) return 'good';
    return { ...finding, weight: growth.by, values: { times: growth.by, within: { duration: growth.within } } };
  });
}
