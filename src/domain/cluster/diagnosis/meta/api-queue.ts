import type { DomainName } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { domainsOf, metaReportsIn } from './meta-report.ts';

/** Three polls, so that a burst is no finding (ms). */
const lasting: DurationMs = 9000;

/** JetStream API requests queue up, or are dropped. Every server of a domain receives them, so it has one finding. */
export const apiQueue: FindingRule = (input) =>
  domainsOf(input).flatMap((domain) => {
    const id = `apiQueue:${domain}`;
    return overflow(input, domain, id) ?? backlog(input, domain, id);
  });

/**
 * A server empties its queue when that reaches the limit, and sends an advisory.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L881
 */
function overflow({ model, thresholds }: RuleInput, domain: DomainName, id: string): readonly RuleResult[] | null {
  const period = thresholdFor(thresholds, 'api-dropped-within');
  const drops = [...model.servers.values()].flatMap(({ name, domain: own, apiLimit }) =>
    own === domain && apiLimit !== null && model.now - apiLimit.at <= period ? [{ name, ...apiLimit }] : [],
  );
  const [latest, ...others] = drops.sort((a, b) => b.at - a.at);
  if (latest === undefined) return null;
  return bad({
    id,
    code: 'apiLimitReached',
    severity: 'P1',
    subjects: [serverSubject(latest.name), ...others.map(({ name }) => serverSubject(name))],
    values: { server: latest.name, dropped: latest.dropped, at: { time: latest.at } },
    raiseAfter: 1,
    since: localMs(Math.min(...drops.map(({ at }) => at))),
  });
}

function backlog(input: RuleInput, domain: DomainName, id: string): readonly RuleResult[] {
  const { model, thresholds, isRaised } = input;
  const limit = thresholdFor(thresholds, 'api-pending-warn') * (isRaised(id) ? 0.5 : 1);
  const [longest, ...others] = metaReportsIn(input, domain)
    .map(({ server, meta, asOf }) => ({ server, asOf, pending: meta?.pendingRequests ?? 0 }))
    .filter(({ pending }) => pending > limit)
    .sort((a, b) => b.pending - a.pending);
  if (longest === undefined) {
    // The meta leader handles most requests, and may be too busy to respond.
    const leadership = model.metas.get(domain)?.leadership;
    const last = leadership?.kind === 'led' ? null : (leadership?.last ?? null);
    const presence = last === null ? undefined : model.servers.get(last)?.presence;
    return presence !== undefined && isNotResponding(presence) ? unknown(id) : [];
  }
  const { server, pending, asOf } = longest;
  const isHigh = pending > thresholdFor(thresholds, 'api-pending-high');
  return bad({
    id,
    code: 'apiQueueLong',
    severity: pending > thresholdFor(thresholds, 'api-pending-critical') ? 'P1' : isHigh ? 'P2' : 'P3',
    subjects: [serverSubject(server), ...others.map((other) => serverSubject(other.server))],
    values: { server, pending },
    holdFor: lasting,
    asOf,
  });
}
