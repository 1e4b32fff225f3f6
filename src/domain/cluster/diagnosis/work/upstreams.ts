import { consumerKey, consumerName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { SourceFacts } from '#domain/replies/jsz.ts';
import { labelOfCopy } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isOutOfService } from '#domain/cluster/model/presence.ts';
import { durablesOf, missedHeartbeats, upstreamHeartbeat } from '#domain/cluster/model/upstream-silence.ts';
import {
  intendedDomain,
  labelOf,
  lacksFlowControl,
  linksOf,
  upstreamOf,
  type UpstreamLink,
} from '#domain/cluster/model/upstreams.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { routeBrokenId, serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import type { Case, Verdict } from './case.ts';
import { eachStream } from './row-rule.ts';

export function isInContact({ error, active }: SourceFacts, within: DurationMs): boolean {
  return error === null && active !== null && active < within;
}

/** The stream that a link reads, if the rule's model has it. */
export function upstreamIn({ model, row, sources }: Case<StreamModel, unknown>, link: SourceFacts) {
  return upstreamOf(model, row, link, sources.balances.copies.imports);
}

/** Its own finding says so, and nothing can be learned about the link. */
export function isDown(upstream: StreamModel | undefined): boolean {
  return upstream !== undefined && upstream.group.leadership.kind !== 'led';
}

/** A server clears the error at each retry, so a link has recovered only after this long without one. */
const recoveredAfter: DurationMs = 30_000;

/**
 * Three missed heartbeats. A link whose deliveries do not arrive gets a new consumer every ten seconds, which resets its
 * `active`, so it is hardly ever silent for longer.
 */
function silentAfter(one: Case<StreamModel, Outage>, link: SourceFacts, limit: DurationMs): DurationMs {
  const heartbeats = durablesOf(one.row.config, link).map((name) => {
    const upstream = upstreamIn(one, link);
    const consumer = upstream && one.model.consumers.get(consumerKey(upstream.key, consumerName(name)));
    const nanoseconds = consumer?.config?.other['idle_heartbeat'];
    return typeof nanoseconds === 'number' ? nanoseconds / 1e6 : upstreamHeartbeat.longest;
  });
  if (heartbeats.length > 0) return missedHeartbeats * Math.max(...heartbeats);
  return Math.min(limit, missedHeartbeats * upstreamHeartbeat.usual);
}

interface Outage {
  readonly upstream: string;
  readonly since: LocalMs;
  readonly lastAt: LocalMs;
  readonly error: string | null;
  readonly facts: Verdict['values'];
}

/** A mirror or source receives nothing, not even heartbeats, or fails, or gets heartbeats and no messages. */
export function upstreamStalled(): FindingRule {
  return eachStream<Outage>('streamStalled', (one) => {
    const { row, stamp, earlier } = one;
    const links = linksOf(row);
    if (links.length === 0 || row.intake === 'full' || row.intake === 'sealed') return null;
    const limit = one.threshold('seen-critical');
    const stuck = stuckLinksOf(one);
    const broken = links.filter(
      (link) => !isInContact(link, silentAfter(one, link, limit)) || stuck?.labels.includes(labelOf(link)),
    );
    const judged = broken.filter((link) => !isDown(upstreamIn(one, link)));
    const link = judged.find((other) => labelOf(other) === earlier?.upstream) ?? judged[0];
    if (link === undefined && broken.length > 0) return 'unknown';
    const outage = link ? outageOf(one, link) : earlier;
    if (outage === undefined || stamp.at - outage.lastAt >= recoveredAfter) return null;
    const waiting =
      link && stuck?.labels.includes(labelOf(link)) ? { upstreams: stuck.labels, waiting: stuck.waiting } : undefined;
    const facts = link ? { ...waiting, ...causeOf(one, link) } : outage.facts;
    one.kept = { ...outage, facts };
    if (one.raised === null && outage.lastAt - outage.since < limit) return null;
    const { upstream, since, error } = outage;
    return {
      code: link && isMissing(one, link) ? 'upstreamMissing' : 'streamStalled',
      severity: 'P2',
      values: { upstream, since: { time: since }, error: error === null ? [] : { text: error }, ...facts },
      since,
      causedBy: [`upstreamRecreated:${row.key}`, routeBrokenId(row.cluster), ...(link ? causesOf(one, link) : [])],
    };
  });
}

/** The links that are in contact while messages wait for them. Of several without a reported position, any may be the one. */
function stuckLinksOf(one: Case<StreamModel, Outage>) {
  const { row, model, sources } = one;
  const { copies } = sources.balances;
  const own = copies.into(row.key, model).filter(({ upstream }) => upstream !== null);
  const stalled = own.filter(({ state }) => state === 'stalled');
  if (stalled.length > 0)
    return { labels: stalled.map(labelOfCopy), waiting: stalled.reduce((sum, { waiting }) => sum + waiting.least, 0) };
  const missing = copies.ledgers.get(row.key)?.missing;
  if (missing?.links.every(({ upstream }) => model.streams.has(upstream.key)))
    return { labels: missing.links.map(({ latest }) => labelOf(latest.link)), waiting: missing.count };
  const choked = linksOf(row).filter((link) => isChoked(one, link));
  return choked.length === 0 ? null : { labels: choked.map(labelOf), waiting: [] };
}

/** Nothing counts what waits within a filter, but a link without flow control that has stopped storing will not go on. */
function isChoked(one: Case<StreamModel, Outage>, link: UpstreamLink): boolean {
  const { row, sources } = one;
  if (link.filters.length === 0 || !lacksFlowControl(row, link, sources.balances.copies.imports)) return false;
  const [ours, theirs] = [row, upstreamIn(one, link)].map((stream) => stream?.state?.lastTime ?? null);
  return ours != null && theirs != null && row.state?.lastSeq !== 0 && theirs - ours > recoveredAfter;
}

/** What the model knows about why a link does not work, for the guide. */
function causeOf(one: Case<StreamModel, Outage>, link: SourceFacts): Verdict['values'] {
  const { model, row, sources } = one;
  const { imports } = sources.balances.copies;
  const upstream = upstreamIn(one, link);
  if (upstream !== undefined)
    return lacksFlowControl(row, link, imports) ? { exporter: upstream.accountName, importer: row.accountName } : {};
  const domain = intendedDomain(model.streams.values(), row, link);
  return domain === null ? {} : { domain, api: `$JS.${domain}.API` };
}

/** In a cluster, a request to a stream that does not exist only times out, so the link reports no error. */
function isMissing(one: Case<StreamModel, Outage>, link: SourceFacts): boolean {
  const isListed = link.external === undefined && one.model.accounts.get(one.row.account)?.streams === 'complete';
  return isListed && upstreamIn(one, link) === undefined;
}

function causesOf(one: Case<StreamModel, Outage>, link: SourceFacts): readonly string[] {
  const { model, row } = one;
  if (link.external === undefined) {
    const upstream = streamKey(row.domain, row.account, streamName(link.name));
    return [`expectedMissing:${upstream}`, `expectedMissing:${row.account}`];
  }
  if (upstreamIn(one, link) !== undefined) return [];
  // It could be on any server that is down, or on a leaf node outside the system account.
  const down = [...model.servers.values()].filter(({ presence }) => isOutOfService(presence));
  return ['leafMissing:', ...down.map(({ name }) => serverDownId(name))];
}

function outageOf({ model, stamp, earlier }: Case<StreamModel, Outage>, link: SourceFacts): Outage {
  const { active, error } = link;
  const name = labelOf(link);
  if (earlier?.upstream === name) return { ...earlier, lastAt: stamp.at, error: error ?? earlier.error };
  // After a restart, a link waits for its next retry for up to two minutes. Silence from before then does not count.
  let since = stamp.at - (active ?? 0);
  for (const { upSince, presence } of model.servers.values())
    since = Math.max(since, isOutOfService(presence) ? stamp.at : (upSince ?? since));
  return { upstream: name, since: localMs(Math.min(since, stamp.at)), lastAt: stamp.at, error, facts: {} };
}
