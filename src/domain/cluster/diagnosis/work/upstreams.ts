import { isRecord } from '../../../../lib/is-record';
import { approximate, subtract } from '../../../base/count';
import { consumerKey, consumerName, domainName, streamKey, streamName } from '../../../base/ids';
import { localMs, type DurationMs, type LocalMs } from '../../../base/time';
import type { SourceFacts } from '../../../replies/jsz';
import type { ClusterModel, StreamModel } from '../../model/cluster-model';
import { isOutOfService } from '../../model/presence';
import { durablesOf, missedHeartbeats, upstreamHeartbeat, upstreamStalledAfter } from '../../model/upstream-silence';
import type { FindingRule } from '../finding-rule';
import { routeBrokenId, serverDownId } from '../subjects';
import type { Case } from './case';
import { eachStream } from './row-rule';

export function linksOf({ mirror, sources }: StreamModel): readonly SourceFacts[] {
  return mirror === null ? sources : [mirror];
}

/** Sources in different domains often have the same name. */
export function labelOf({ name, external }: SourceFacts): string {
  return external === undefined ? name : `${name} (${external})`;
}

function isInContact({ error, active }: SourceFacts, within: DurationMs): boolean {
  return error === null && active !== null && active < within;
}

/** Found in the same account, also in another domain. Behind an import, an upstream cannot be identified. */
export function upstreamOf(
  { streams }: ClusterModel,
  { domain, account }: StreamModel,
  { name, external }: SourceFacts,
) {
  const where = external === undefined ? domain : /^\$JS\.([^.]+)\.API$/.exec(external)?.[1];
  return where === undefined ? undefined : streams.get(streamKey(domainName(where), account, streamName(name)));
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
function silentAfter(model: ClusterModel, stream: StreamModel, link: SourceFacts, limit: DurationMs): DurationMs {
  const heartbeats = durablesOf(stream.config, link).map((name) => {
    const upstream = upstreamOf(model, stream, link);
    const consumer = upstream && model.consumers.get(consumerKey(upstream.key, consumerName(name)));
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
}

/** A mirror or source receives nothing, not even heartbeats, or fails. */
export function upstreamStalled(): FindingRule {
  return eachStream<Outage>('streamStalled', (one) => {
    const { model, row, stamp, earlier } = one;
    const links = linksOf(row);
    if (links.length === 0 || row.intake === 'full' || row.intake === 'sealed') return null;
    const limit = one.threshold('seen-critical');
    const broken = links.filter((link) => !isInContact(link, silentAfter(model, row, link, limit)));
    const judged = broken.filter((link) => !isDown(upstreamOf(model, row, link)));
    const link = judged.find((other) => labelOf(other) === earlier?.upstream) ?? judged[0];
    if (link === undefined && broken.length > 0) return 'unknown';
    const outage = link ? outageOf(one, link) : earlier;
    if (outage === undefined || stamp.at - outage.lastAt >= recoveredAfter) return null;
    one.kept = outage;
    if (one.raised === null && outage.lastAt - outage.since < limit) return null;
    const { upstream, since, error } = outage;
    return {
      code: link && isMissing(model, row, link) ? 'upstreamMissing' : 'streamStalled',
      severity: 'P2',
      values: { upstream, since: { time: since }, error: error === null ? [] : { text: error } },
      since,
      causedBy: [
        `upstreamRecreated:${row.key}`,
        routeBrokenId(row.cluster),
        ...(link ? causesOf(model, row, link) : []),
      ],
    };
  });
}

/** In a cluster, a request to a stream that does not exist only times out, so the link reports no error. */
function isMissing(model: ClusterModel, stream: StreamModel, link: SourceFacts): boolean {
  const isListed = link.external === undefined && model.accounts.get(stream.account)?.streams === 'complete';
  return isListed && upstreamOf(model, stream, link) === undefined;
}

function causesOf(model: ClusterModel, stream: StreamModel, link: SourceFacts): readonly string[] {
  if (link.external === undefined) {
    const upstream = streamKey(stream.domain, stream.account, streamName(link.name));
    return [`expectedMissing:${upstream}`, `expectedMissing:${stream.account}`];
  }
  if (upstreamOf(model, stream, link) !== undefined) return [];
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
  return { upstream: name, since: localMs(Math.min(since, stamp.at)), lastAt: stamp.at, error };
}

/** A mirror or source is far behind and not catching up. */
export function upstreamLag(): FindingRule {
  return eachStream<{ at: LocalMs; lag: number }>('streamLagging', (one) => {
    const { row, stamp, earlier } = one;
    const links = linksOf(row);
    if (links.length === 0) return null;
    const worst = links.reduce((furthest, link) => (link.lag > furthest.lag ? link : furthest));
    // Without contact, the lag is that of the last message received.
    if (!isInContact(worst, upstreamStalledAfter(row.config, worst))) return 'unknown';
    const lag = Math.max(approximate(worst.lag), mirrorGap(one.model, row));
    if (lag === 0 || !one.reaches(lag, one.threshold('lag-critical'))) return null;
    const isDue = earlier !== undefined && stamp.at - earlier.at >= one.threshold('sustained-for');
    one.kept = earlier === undefined || isDue ? { at: stamp.at, lag } : earlier;
    if (one.raised === null && !(isDue && lag >= earlier.lag)) return null;
    const causedBy = [`streamStalled:${row.key}`, `streamFull:${row.key}`];
    return { code: 'streamLagging', severity: 'P3', values: { upstream: labelOf(worst), lag }, causedBy };
  });
}

const selections = ['filter_subject', 'subject_transforms', 'opt_start_seq', 'opt_start_time'];

/**
 * The reported lag is that of the last message when it was sent, so it is too low on a slow link and stands still on a
 * blocked one. A mirror of a whole stream can be compared with its upstream instead.
 */
function mirrorGap(model: ClusterModel, stream: StreamModel): number {
  const { mirror, state, config } = stream;
  const settings = config?.other['mirror'];
  if (!mirror || !state || !isRecord(settings) || selections.some((name) => name in settings)) return 0;
  const upstream = upstreamOf(model, stream, mirror)?.state;
  return upstream
    ? Math.min(approximate(subtract(upstream.lastSeq, state.lastSeq)), approximate(upstream.messages))
    : 0;
}
