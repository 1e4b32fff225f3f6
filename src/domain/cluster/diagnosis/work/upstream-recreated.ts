import { approximate, subtract, type Count } from '#domain/base/count.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import type { SourceFacts } from '#domain/replies/jsz.ts';
import { idOf } from '#domain/cluster/balance/copies/copy-ledger.ts';
import { clearlyLater } from '#domain/cluster/facts/stamp.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { labelOf, linksOf, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { confirmed, type Case, type Verdict } from './case.ts';
import { eachStream } from './row-rule.ts';
import { isDown, upstreamIn } from './upstreams.ts';

/** How far a stream had read one upstream at an earlier poll, so that the order of replies does not matter. */
interface Position {
  readonly sequence: Count;
  readonly at: LocalMs;
  /** Of the stream that reads. */
  readonly created: ServerMs | null;
  readonly upstreamCreated: ServerMs | null;
}

type Reader = Case<StreamModel, ReadonlyMap<string, Position>>;

/** The upstream's sequences have started again, and the stream skips messages until they reach its position. */
export function upstreamRecreated(): FindingRule {
  return eachStream('upstreamRecreated', (one: Reader) => {
    const { row, earlier } = one;
    const links = linksOf(row);
    if (links.length === 0 || (row.mirror === null && restartsSources(one))) return null;
    const positions = new Map<string, Position>();
    one.kept = positions;
    let verdict: Verdict | 'unknown' | null = null;
    for (const link of links) {
      const upstream = upstreamIn(one, link);
      const id = idOf(link);
      const before = earlier?.get(id);
      const known = before?.created === row.created ? completed(before, row, upstream) : undefined;
      if (known) positions.set(id, known);
      // The new upstream may have passed the position while it was out of view.
      const readBefore = one.sources.balances.copies.ledgers.get(row.key)?.readBefore(link) ?? 0;
      if (upstream?.state == null || isDown(upstream)) {
        if (known) verdict ??= 'unknown';
      } else if (readBefore > 0 && row.state?.lastSeq !== 0) {
        if (row.mirror && !known)
          positions.set(id, completed({ ...positionOf(one, link, upstream), sequence: readBefore }, row, upstream));
        const mirrored = row.mirror ? approximate(positions.get(id)?.sequence ?? 0) : 0;
        verdict = recreated(link, Math.max(readBefore, mirrored), upstream.state.lastSeq);
      } else if (!known || !hasSkipped(one, known, upstream)) positions.set(id, positionOf(one, link, upstream));
      else if ((upstream.asOf ?? -Infinity) - known.at < clearlyLater) verdict ??= 'unknown';
      else verdict = recreated(link, known.sequence, upstream.state.lastSeq);
    }
    return verdict;
  });
}

/** Between two polls, a mirror may have read more of the old upstream. Such messages are older than the new upstream. */
function completed(
  known: Position,
  { mirror, state }: StreamModel,
  upstream: StreamModel | null | undefined,
): Position {
  const isOfOldUpstream = mirror !== null && state !== null && (state.lastTime ?? Infinity) < (upstream?.created ?? 0);
  return isOfOldUpstream && state.messages !== 0 && state.lastSeq > known.sequence
    ? { ...known, sequence: state.lastSeq }
    : known;
}

function recreated(link: UpstreamLink, position: Count, last: Count): Verdict {
  const values = { upstream: labelOf(link), position: approximate(position), last: approximate(last), kind: link.kind };
  return { code: 'upstreamRecreated', severity: 'P1', values, holdFor: confirmed };
}

function restartsSources({ model, row }: Reader): boolean {
  const { leadership } = row.group;
  const version = leadership.kind === 'led' ? model.servers.get(leadership.by)?.version : null;
  return hasFeature(version, 'sourceRestart');
}

function positionOf({ row, stamp }: Reader, { lag }: SourceFacts, upstream: StreamModel): Position {
  const { mirror, state, created } = row;
  // A mirror keeps the upstream's sequences. An empty one may only have been told where to start.
  const read = mirror ? (state?.lastSeq ?? 0) : subtract(upstream.state?.lastSeq ?? 0, lag);
  return { sequence: state?.messages === 0 ? 0 : read, at: stamp.at, created, upstreamCreated: upstream.created };
}

/** What was skipped stays missing when the upstream passes the position. */
function hasSkipped({ row, raised }: Reader, known: Position, upstream: StreamModel): boolean {
  const isBehind = (upstream.state?.lastSeq ?? 0) < known.sequence;
  if (row.mirror) return isBehind || (raised !== null && (upstream.created ?? 0) > (row.created ?? Infinity));
  return upstream.created !== known.upstreamCreated && (isBehind || raised !== null);
}
