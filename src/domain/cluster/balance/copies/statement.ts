import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { labelOf, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import { between, exactly, none, type Bounds } from '#domain/cluster/balance/bounds.ts';
import { isStopped, uncounted, type CopyBalance, type CopyState } from './copy-balance.ts';
import type { CopyLedger, WatchedLink } from './copy-ledger.ts';
import { forecastOf } from './forecast.ts';
import { isLinkInContact, type LinkLedger } from './link-ledger.ts';
import { siteOf } from './watched-upstream.ts';

/** A working link gets a waiting message within this time, even if it must create its consumer again (ms). */
const stalledAfter: DurationMs = 15_000;

/** What a stream's ledger says about one of its links. */
export function statementOf(stream: StreamModel, book: CopyLedger, watched: WatchedLink, now: LocalMs): CopyBalance {
  const { link, upstream } = watched;
  const known = book.ledgers.get(labelOf(link));
  const ledger = known?.upstream === upstream ? known : undefined;
  const state = stream.group.leadership.kind === 'led' ? stateOf(book, link, ledger) : 'unknown';
  const isReceiving = !isStopped(state);
  const missing = ledger ? missingFrom(book, ledger) : 0;
  return {
    key: `${stream.key}\n${labelOf(link)}`,
    kind: link.kind,
    stream: stream.key,
    name: link.name,
    external: link.external ?? null,
    upstream: upstream?.key ?? null,
    from: upstream?.site ?? claimedSite(link.external, siteOf(stream)),
    to: siteOf(stream),
    outOfView: state === 'unknown' ? 'stream' : upstream?.isInView === false ? 'upstream' : null,
    state,
    lag: link.lag !== 0 || isReceiving ? link.lag : null,
    active: link.active,
    error: link.error,
    since: ledger?.since ?? book.latest.stamp.at,
    asOf: (ledger?.latest.stream ?? book.latest).stamp.at,
    copied: ledger ? copiedBy(book, ledger) : uncounted,
    skipped: ledger ? skippedBy(book, ledger) : uncounted,
    twice: ledger ? storedTwiceBy(book, ledger) : none,
    waiting:
      ledger && state !== 'unknown'
        ? between(Math.min(Math.max(ledger.waiting.least, missing), ledger.waiting.most), ledger.waiting.most)
        : uncounted,
    rate: upstream?.isInView ? upstream.rate : null,
    forecast:
      ledger === undefined || isReceiving
        ? null
        : forecastOf(ledger.upstream, {
            position: missing > 0 ? ledger.settled : ledger.position.least,
            since: missing > 0 ? (book.missing?.since ?? now) : ledger.movedAt,
            now,
          }),
  };
}

/** The same for a tenant that may not see the upstream. */
export function withoutUpstream(copy: CopyBalance): CopyBalance {
  const isCompared = copy.state === 'even' || copy.state === 'behind';
  return {
    ...copy,
    upstream: null,
    from: claimedSite(copy.external ?? undefined, copy.to),
    outOfView: copy.outOfView === 'stream' ? 'stream' : null,
    state: isCompared ? reportedState(copy.lag ?? 0) : copy.state,
    copied: uncounted,
    skipped: uncounted,
    twice: none,
    waiting: uncounted,
    rate: null,
    forecast: null,
  };
}

function claimedSite(external: string | undefined, own: string): string {
  return external === undefined ? own : (/^\$JS\.([^.]+)\.API$/.exec(external)?.[1] ?? external);
}

function stateOf(book: CopyLedger, link: UpstreamLink, ledger: LinkLedger | undefined): CopyState {
  if (link.error !== null) return 'failing';
  if (!isLinkInContact(link, book.latest)) return 'silent';
  if (ledger?.latest.after === undefined || !ledger.takesAll) return reportedState(link.lag);
  const { waiting, movedAt, position, isReported, latest } = ledger;
  if (missingFrom(book, ledger) > 0) return 'stalled';
  if (waiting.least > 0) return latest.stream.stamp.at - movedAt >= stalledAfter ? 'stalled' : 'behind';
  // A link that is beyond its upstream's last sequence reads a stream that was created again.
  const isBeyond = position.least > ledger.upstream.latest.state.lastSeq;
  const isProven = isReported || (book.isExact && book.open === 0);
  return isProven && !isBeyond && waiting.most < Infinity ? 'even' : reportedState(link.lag);
}

function reportedState(lag: UpstreamLink['lag']): CopyState {
  return lag === 0 ? 'unverified' : 'behind';
}

/** What is missing counts for a link only if no other can be the cause. */
function missingFrom({ missing }: CopyLedger, ledger: LinkLedger): number {
  return missing?.links.length === 1 && missing.links[0] === ledger ? missing.count : 0;
}

function skippedBy(book: CopyLedger, ledger: LinkLedger): Bounds {
  const { skipped, gone, carried, goneAhead, isReported, latest } = ledger;
  // An upstream that is out of view may have removed anything that the link has not passed.
  const isBlind = latest.after === undefined && !isLinkInContact(latest.link, latest.stream);
  const unsettled = isReported && book.isExact ? Math.min(gone.count, book.open) : gone.count - carried;
  return between(
    skipped.least,
    isBlind
      ? Infinity
      : skipped.most + unsettled + (ledger.wasCut || ledger.waiting.least > 0 || !isReported ? goneAhead : 0),
  );
}

function copiedBy(book: CopyLedger, ledger: LinkLedger): Bounds {
  const stored = book.storedBeside(ledger);
  const { passed, skipped, gone, takesAll, isReported, latest } = ledger;
  const isOnlyWayIn = book.links.size === 1 && latest.stream.config.subjects.length === 0;
  if (isOnlyWayIn && latest.link.kind === 'source') return exactly(stored);
  const isProven = takesAll && (isReported || book.isExact);
  const unstored = skipped.most + (book.isExact ? book.open : gone.count);
  return between(isProven ? passed.least - unstored : 0, Math.min(stored, passed.most - skipped.least));
}

/** Each such message was passed by the link, and took two of the stream's sequences. */
export function storedTwiceBy(book: CopyLedger, ledger: LinkLedger): Bounds {
  if (!book.doubling.found.has(ledger)) return none;
  return between(0, Math.min(ledger.passed.most, Math.floor(book.storedBeside(ledger) / 2)));
}
