import { approximate, type Count } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { clearlyLater } from '#domain/cluster/facts/stamp.ts';
import {
  durablesOf,
  missedHeartbeats,
  upstreamHeartbeat,
  upstreamStalledAfter,
} from '#domain/cluster/model/upstream-silence.ts';
import { takesAll, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import { between, excess, none, plus, type Bounds } from '#domain/cluster/balance/bounds.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { removingSetting, type RemovingSetting } from '#domain/cluster/balance/removal.ts';
import { uncounted } from './copy-balance.ts';
import type { WatchedUpstream } from './watched-upstream.ts';

/** A server gives up a silent consumer within this time, and then ignores whatever of it is still under way (ms). */
export const givenUpAfter: DurationMs = 25_000;

/** One link in one reading of the stream that copies, between two readings of its upstream. */
export interface LinkReading {
  readonly link: UpstreamLink;
  readonly stream: StreamReading;
  /** From before the link's last contact. */
  readonly earlier: StreamReading | undefined;
  /** From before the stream's reading. */
  readonly before: StreamReading | undefined;
  readonly after: StreamReading | undefined;
}

/** What the upstream no longer has of the sequences that a link has passed since its last settlement. */
export interface Gone {
  /** At most. If the upstream is out of view, that is all of them. */
  readonly count: number;
  /** `null`: none can have removed them, or the upstream is out of view. */
  readonly setting: RemovingSetting | null;
}

/** Follows how far one mirror or source has read its upstream. `docs/internals/balance.md` has the reasoning. */
export class LinkLedger {
  /** The upstream's sequence up to which each message was stored or skipped. */
  position: Bounds;
  /** The server reports the position. Otherwise it is inferred from a link that is in contact. */
  isReported = false;
  /** Every sequence of the upstream is a message for this link. */
  takesAll: boolean;
  waiting = uncounted;
  skipped = none;
  /** The position at the last settlement: whatever was skipped before it is in `skipped`. */
  settled: number;
  /** Of what the upstream no longer had at the last settlement, this many may yet turn out to be skipped. */
  carried = 0;
  /** Of those, the ones that have been reported as possibly skipped. */
  doubted = 0;
  /** It has been out of contact since the last settlement. */
  wasCut = false;
  /** Meanwhile its upstream was a work queue or interest stream without a listed consumer, so it waited for no ack. */
  wasUnprotected = false;
  /** When the position last moved, or had nowhere to move. */
  movedAt: LocalMs;
  /** When its upstream was last seen to have everything that was still due. A later loss began no earlier. */
  intactAt: LocalMs;
  readonly since: LocalMs;
  readonly #start: { readonly position: Bounds; readonly upstream: StreamReading; readonly isReported: boolean };
  /** A position in the earlier upstream, which the server reports until the link has read from this one. */
  #stalePosition: Count | null;
  /** The highest that the position can have been when the stream last stored a message. */
  #storedUpTo: number;
  #carriedSetting: RemovingSetting | null = null;
  #settledAt: StreamReading;
  #silentAt = Number.NEGATIVE_INFINITY;

  constructor(
    readonly upstream: WatchedUpstream,
    public latest: LinkReading,
    after: StreamReading,
    /** The link is a source that has read an earlier upstream of this name, so it is due all of this one's messages. */
    isSuccessor: boolean,
  ) {
    const { sequence = null } = latest.link;
    const isUnread =
      isSuccessor && (!isLinkInContact(latest.link, latest.stream) || (sequence ?? 0) > after.state.lastSeq);
    this.#stalePosition = isUnread ? sequence : null;
    const reported = this.#positionIn(latest, after);
    const last = isUnread ? 0 : approximate(after.state.lastSeq);
    const inferred = isSuccessor ? 0 : excess(latest.earlier?.state.lastSeq ?? 0, latest.link.lag);
    this.position = reported === null ? between(inferred, last) : between(reported, reported);
    this.takesAll = isComparable(latest, after);
    this.settled = this.position.least;
    this.#storedUpTo = this.position.most;
    this.since = this.movedAt = this.intactAt = latest.stream.stamp.at;
    this.#start = { position: this.position, upstream: after, isReported: reported !== null };
    this.#settledAt = after;
    if (isSuccessor) this.cutAt(after.stamp.at);
    this.enter(latest);
  }

  enter(now: LinkReading): void {
    const { link, stream, earlier, before, after } = now;
    const { at } = stream.stamp;
    const previous = this.#positionIn(this.latest, this.upstream.latest) ?? 0;
    const { sequence = 0 } = link;
    if (this.#stalePosition !== null && sequence !== this.#stalePosition)
      this.#stalePosition = sequence > this.upstream.latest.state.lastSeq ? sequence : null;
    const reported = this.#positionIn(now, this.upstream.latest);
    const isInContact = isLinkInContact(link, stream);
    const last = this.position;
    let { least, most } = last;
    if (reported !== null) [least, most] = [this.isReported ? Math.max(least, reported) : reported, reported];
    else {
      // A contact that has ended does not show that the messages arrived.
      if (!isInContact) least = this.settled;
      else if (earlier) least = Math.max(least, approximate(earlier.state.lastSeq));
      least = Math.max(least, this.#matchedIn(now));
      const hadContact = link.active !== null && link.active <= at - this.latest.stream.stamp.at;
      if (hadContact || most === Infinity) most = after ? approximate(after.state.lastSeq) : Infinity;
    }
    const hasRead = reported === null ? isInContact : reported > previous;
    if (hasRead || (isInContact && before !== undefined && before.state.lastSeq <= least)) this.movedAt = at;
    // What the upstream removes ahead of a link that stands still is as good as passed.
    if (before && at - this.movedAt >= givenUpAfter) least = Math.max(least, goneUpTo(before));
    if (!isInContact || isQuiet(link, stream)) this.cutAt(at);
    this.wasUnprotected ||= this.wasCut && before?.config.retention !== 'limits' && before?.state.consumers === 0;
    this.position = between(least, Math.max(least, most));
    this.settled = Math.min(this.settled, least);
    if (before && goneUpTo(before) <= this.settled && this.carried === 0) this.intactAt = before.stamp.at;
    if (stream.state.lastSeq !== this.latest.stream.state.lastSeq) this.#storedUpTo = this.position.most;
    this.isReported = reported !== null;
    this.takesAll = isComparable(now, this.upstream.latest);
    this.waiting = this.#waitingAt(now);
    this.latest = now;
  }

  cutAt(time: LocalMs): void {
    [this.wasCut, this.#silentAt] = [true, time];
  }

  /** The sequences that it has passed since the last settlement. */
  get unsettled(): number {
    return this.position.least - this.settled;
  }

  /** Messages that its contact suggests it has passed, that the upstream still has, and that the stream cannot have stored. */
  get unstored(): number {
    const { after } = this.latest;
    if (after === undefined || this.isReported) return 0;
    return excess(excess(this.position.least, Math.max(this.#storedUpTo, goneUpTo(after))), after.state.deleted);
  }

  /** Of the sequences that an inferred position has passed, those that the upstream still has. */
  get held(): number {
    const { after } = this.latest;
    return after && !this.isReported ? excess(this.position.least, goneUpTo(after)) : 0;
  }

  get gone(): Gone {
    const { after } = this.latest;
    if (after === undefined) return { count: this.carried + this.unsettled, setting: null };
    const front = excess(goneUpTo(after), this.settled);
    // The gaps that the upstream had from the start are no loss to a link that is still catching up.
    const { state: atStart } = this.#start.upstream;
    const interior = excess(after.state.deleted, this.settled < atStart.lastSeq ? atStart.deleted : 0);
    const count = Math.min(front + interior, this.unsettled);
    const setting = count > 0 ? removingSetting(this.#settledAt, after, this.settled) : null;
    return { count: this.carried + count, setting: setting ?? (this.carried > 0 ? this.#carriedSetting : null) };
  }

  /** What the upstream has removed ahead of it. Some of that may still be under way. */
  get goneAhead(): number {
    return excess(goneUpTo(this.upstream.latest), this.position.least);
  }

  /** The sequences that it has passed since it was first seen, without the gaps that the upstream had then. */
  get passed(): Bounds {
    const { position, upstream, isReported } = this.#start;
    const gaps = position.least < upstream.state.lastSeq ? upstream.state.deleted : 0;
    const from = isReported ? position.least : Math.min(position.least, goneUpTo(upstream));
    return between(this.position.least - position.most - gaps, this.position.most - from);
  }

  /** Closes the books up to the present position, except for `open` messages that the upstream still has and may yet remove. */
  settle(skipped: Bounds, carried: number, open: number): void {
    const { after, earlier } = this.latest;
    this.#carriedSetting = this.gone.setting;
    this.carried = carried;
    this.doubted = Math.min(this.doubted, carried);
    this.skipped = plus(this.skipped, skipped);
    if (this.unsettled > 0 || !this.wasCut) this.#settledAt = after ?? this.#settledAt;
    this.settled = Math.max(this.settled, this.position.least - Math.min(open, this.held));
    // The link has caught up with the outage once it has passed a reading from after it.
    if (earlier && earlier.stamp.at > this.#silentAt && this.settled >= earlier.state.lastSeq)
      this.wasCut = this.wasUnprotected = false;
  }

  #positionIn(reading: LinkReading, upstream: StreamReading): number | null {
    const position = reportedPosition(reading, upstream);
    return position !== null && reading.link.sequence === this.#stalePosition ? 0 : position;
  }

  /** The last message that a link with a filter has taken. */
  #matchedIn({ link, stream, after }: LinkReading): number {
    const position = link.kind === 'mirror' ? stream.state.lastSeq : (link.sequence ?? 0);
    const isOfUpstream = position !== this.#stalePosition && position <= (after ?? this.upstream.latest).state.lastSeq;
    return isOfUpstream ? approximate(position) : 0;
  }

  #waitingAt({ link, stream, before, after }: LinkReading): Bounds {
    if (before === undefined || after === undefined) return uncounted;
    const stored = excess(after.state.lastSeq, goneUpTo(before));
    const reported = isLinkInContact(link, stream) && !this.isReported ? approximate(link.lag) : 0;
    const beyond = excess(before.state.lastSeq, Math.max(this.position.most, goneUpTo(after)));
    const proven = this.takesAll ? excess(beyond, after.state.deleted) : 0;
    const upper = this.isReported ? Math.min(stored, excess(after.state.lastSeq, this.position.least)) : stored;
    return between(Math.min(Math.max(proven, reported), upper), upper);
  }
}

export function isLinkInContact(link: UpstreamLink, { config }: StreamReading): boolean {
  return link.error === null && link.active !== null && link.active <= upstreamStalledAfter(config, link);
}

/** It has missed heartbeats, which is enough for a loss, although not yet for a finding. */
function isQuiet(link: UpstreamLink, { config }: StreamReading): boolean {
  return durablesOf(config, link).length === 0 && (link.active ?? 0) > missedHeartbeats * upstreamHeartbeat.usual;
}

/** The readings of the upstream that came before a reading of the stream. The one after it is added when it has arrived. */
export function linkReading(link: UpstreamLink, stream: StreamReading, upstream: WatchedUpstream): LinkReading {
  const clearlyBefore = stream.stamp.at - clearlyLater;
  const earlier = link.active === null ? undefined : upstream.before(clearlyBefore - link.active);
  return { link, stream, earlier, before: upstream.before(clearlyBefore), after: undefined };
}

/** A mirror keeps its upstream's sequences. A position within a filter tells nothing, because it moves only with a match. */
function reportedPosition(reading: LinkReading, upstream: StreamReading): number | null {
  const { link, stream } = reading;
  const position = link.kind === 'mirror' ? stream.state.lastSeq : link.sequence;
  return position === undefined || !isComparable(reading, upstream) ? null : approximate(position);
}

/** Sequences beyond 2^53 are not compared. Nor is a link that may be waiting for the message at which it is to start. */
function isComparable({ link, stream }: LinkReading, { config, state }: StreamReading): boolean {
  const hasBegun = link.kind === 'mirror' ? stream.state.messages > 0 : link.sequence !== undefined;
  return typeof state.lastSeq === 'number' && takesAll(link, config) && (!link.hasStart || hasBegun);
}

/** The upstream has no message up to this sequence. */
export function goneUpTo({ state }: StreamReading): number {
  return excess(state.firstSeq, 1);
}
