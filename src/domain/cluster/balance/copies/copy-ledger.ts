import { approximate } from '#domain/base/count.ts';
import { localMs, type DurationMs, type LocalMs, type ServerMs } from '#domain/base/time.ts';
import { clearlyLater } from '#domain/cluster/facts/stamp.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { labelOf, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { extendSpell, type LossSpell } from '#domain/cluster/balance/spell.ts';
import { Doubling } from './doubling.ts';
import { goneUpTo, isLinkInContact, LinkLedger, linkReading, type LinkReading } from './link-ledger.ts';
import { Repeats } from './repeats.ts';
import { isSameStream } from './same-stream.ts';
import { mayDropDuplicates, settle, type Skip } from './settlement.ts';
import { CopyShortfall, showsGaps } from './shortfall.ts';
import type { WatchedUpstream } from './watched-upstream.ts';

/** After an outage, a link may resume this long before its upstream is in view again (ms). */
const upstreamFollowsWithin: DurationMs = 30_000;

/** A link as its stream last reported it. `upstream` is `null` if Conclave has never seen that. */
export interface WatchedLink {
  readonly link: UpstreamLink;
  readonly upstream: WatchedUpstream | null;
}

export interface SkipSpell extends LossSpell {
  readonly links: readonly LinkLedger[];
}

/** Messages that the upstreams still have, and that one of these links claims to have read but has not stored. */
export interface Missing {
  readonly count: number;
  readonly links: readonly LinkLedger[];
  readonly since: LocalMs;
}

interface Awaiting {
  readonly stream: StreamReading;
  readonly links: readonly { readonly upstream: WatchedUpstream; readonly reading: LinkReading }[];
}

/** Compares a stream that mirrors or sources others with those upstreams, from reading to reading. */
export class CopyLedger {
  /** By label. */
  links: ReadonlyMap<string, WatchedLink> = new Map();
  /** By label, for the links that have been compared. */
  ledgers: ReadonlyMap<string, LinkLedger> = new Map();
  /** The latest messages that were removed from an upstream before they were copied. The count is a lower bound. */
  skipped: SkipSpell | null = null;
  /** The latest that may have been. The count is an upper bound. */
  possiblySkipped: SkipSpell | null = null;
  missing: Missing | null = null;
  /** The stream stores nothing but what its counted links deliver, and shows what they skip. */
  isExact = false;
  readonly doubling = new Doubling();
  readonly repeats = new Repeats();
  /** The stream's last sequence when each link was first compared. */
  readonly #startSeqs = new WeakMap<LinkLedger, number>();
  /** By `idOf`: the upstream that each link had last, also while none is listed. */
  #lastUpstreams: ReadonlyMap<string, { readonly upstream: WatchedUpstream; readonly readBefore: number | null }> =
    new Map();
  /** `isExact` has held at every reading since the last settlement. */
  #hasStayedExact = true;
  readonly #comparedUpstreams = new WeakSet<WatchedUpstream>();
  #compared: StreamReading | null = null;
  #awaiting: Awaiting | null = null;
  #shortfall: CopyShortfall | null = null;

  constructor(
    public created: ServerMs | null,
    public latest: StreamReading,
  ) {}

  /** The shortfall that is not settled yet. */
  get open(): number {
    return this.#shortfall?.count ?? 0;
  }

  /** What the stream has stored, from anywhere, since this link was first compared. */
  storedBeside(ledger: LinkLedger): number {
    return excess(ledger.latest.stream.state.lastSeq, this.#startSeqs.get(ledger) ?? 0);
  }

  /** Call whenever the stream or an upstream may have a new reading. */
  enter(row: StreamModel, now: StreamReading, links: readonly WatchedLink[]): void {
    this.latest = now;
    this.links = new Map(links.map((one) => [labelOf(one.link), one]));
    this.#followUpstreams(links);
    // An upstream that is gone reports no more.
    if (this.#awaiting?.links.some(({ upstream }) => !links.some((one) => one.upstream === upstream)))
      this.#awaiting = null;
    // Its links may have caught up before it reports again, and then nothing shows that they were out of contact.
    if (row.mark === 'crit') for (const ledger of this.ledgers.values()) ledger.cutAt(now.stamp.at);
    if (this.#awaiting !== null && this.#isEnclosed(this.#awaiting)) {
      this.#compare(row, this.#awaiting);
      this.#awaiting = null;
    }
    if (this.#awaiting !== null || now === this.#compared) return;
    const watched = links.flatMap(({ link, upstream }) =>
      upstream === null ? [] : { upstream, reading: linkReading(link, now, upstream) },
    );
    this.#awaiting = { stream: now, links: watched };
  }

  /** If the link's upstream was created again: the last sequence of the earlier one. */
  readBefore(link: UpstreamLink): number | null {
    return this.#lastUpstreams.get(idOf(link))?.readBefore ?? null;
  }

  #followUpstreams(links: readonly WatchedLink[]): void {
    const entries = links.flatMap(({ link, upstream }) => {
      const last = this.#lastUpstreams.get(idOf(link));
      if (upstream === null || upstream === last?.upstream) return last ? [[idOf(link), last] as const] : [];
      const isReplaced = last !== undefined && !isSameStream(last.upstream, upstream);
      const readBefore = isReplaced ? approximate(last.upstream.latest.state.lastSeq) : (last?.readBefore ?? null);
      return [[idOf(link), { upstream, readBefore }] as const];
    });
    this.#lastUpstreams = new Map(entries);
  }

  /** A reading of the stream waits until each upstream that can report has done so after it. */
  #isEnclosed({ stream, links }: Awaiting): boolean {
    const isOverdue = this.latest.stamp.at - stream.stamp.at >= upstreamFollowsWithin;
    return links.every(
      ({ upstream, reading }) =>
        upstream.after(stream.stamp.at + clearlyLater) !== undefined ||
        (!upstream.isInView && (isOverdue || !isLinkInContact(reading.link, stream))),
    );
  }

  #compare(row: StreamModel, { stream, links }: Awaiting): void {
    const before = this.#compared ?? stream;
    this.#compared = stream;
    this.#beginSuccessors(links, before);
    // A new leader may be behind for a moment, and a restored stream for good.
    const known = stream.state.lastSeq < before.state.lastSeq ? undefined : this.ledgers;
    const ledgers = new Map<string, LinkLedger>();
    for (const { upstream, reading } of links) {
      const label = labelOf(reading.link);
      const enclosed = { ...reading, after: upstream.after(stream.stamp.at + clearlyLater) };
      const ledger = this.#ledgerAfter(known?.get(label), upstream, enclosed);
      if (ledger !== null) ledgers.set(label, ledger);
    }
    this.ledgers = ledgers;
    const all = [...ledgers.values()];
    const counted = all.filter(({ takesAll }) => takesAll);
    for (const one of all) if (!one.takesAll) this.#settle([one], { shortfall: 0, open: 0, isExact: false }, before);
    this.#account(counted, before, stream);
    this.doubling.enter(row, stream, all);
    // The last messages of an upstream that was then created again would look like repeats.
    const comparable = all.filter(({ latest }) => this.readBefore(latest.link) === null);
    this.repeats.enter(stream, comparable.length === stream.config.sourcesOf.length ? comparable : []);
  }

  /** A source may have read from a new upstream before that is in view, so its ledger begins at the previous reading. */
  #beginSuccessors(links: Awaiting['links'], before: StreamReading): void {
    const successors = links.flatMap(({ upstream, reading: { link } }) => {
      const last = this.ledgers.get(labelOf(link))?.latest;
      if (last === undefined || !this.#isSuccessor(link, upstream)) return [];
      const start = { ...last, link: { ...last.link, active: null }, earlier: undefined, before: undefined };
      return [
        [labelOf(link), this.#newLedger(upstream, { ...start, after: upstream.latest }, upstream.latest)] as const,
      ];
    });
    if (successors.length === 0) return;
    this.ledgers = new Map([...this.ledgers, ...successors]);
    this.#shortfall = new CopyShortfall(
      [...this.ledgers.values()].filter(({ takesAll }) => takesAll),
      before,
    );
  }

  #isSuccessor(link: UpstreamLink, upstream: WatchedUpstream): boolean {
    return link.kind === 'source' && this.readBefore(link) !== null && !this.#comparedUpstreams.has(upstream);
  }

  #newLedger(upstream: WatchedUpstream, now: LinkReading, after: StreamReading): LinkLedger {
    const ledger = new LinkLedger(upstream, now, after, this.#isSuccessor(now.link, upstream));
    this.#comparedUpstreams.add(upstream);
    this.#startSeqs.set(ledger, approximate(now.stream.state.lastSeq));
    return ledger;
  }

  #ledgerAfter(known: LinkLedger | undefined, upstream: WatchedUpstream, now: LinkReading): LinkLedger | null {
    const { link, stream, after } = now;
    if (known?.upstream === upstream && String(known.latest.link.filters) === String(link.filters)) {
      known.enter(now);
      return known;
    }
    if (after === undefined) return null;
    // A new link begins at the upstream's first message, and has skipped nothing of what was gone before.
    const hasBegun = link.kind === 'mirror' ? stream.state.lastSeq > 0 : link.active !== null;
    const isDue = hasBegun || goneUpTo(after) === 0 || this.#isSuccessor(link, upstream);
    return isDue ? this.#newLedger(upstream, now, after) : null;
  }

  #account(counted: readonly LinkLedger[], before: StreamReading, now: StreamReading): void {
    const known = this.#shortfall;
    const isSame = known?.links.length === counted.length && counted.every((one) => known.links.includes(one));
    const shortfall = (this.#shortfall = isSame ? known : new CopyShortfall(counted, now));
    if (isSame) shortfall.enter(now);
    const dropsDuplicates = mayDropDuplicates(now, counted);
    const isPure = now.config.subjects.length === 0 && counted.length === this.links.size && !dropsDuplicates;
    this.isExact = isPure && (now.config.mirrorOf === null || showsGaps(before, now));
    this.#hasStayedExact &&= this.isExact;
    if (dropsDuplicates) shortfall.settle(shortfall.count);
    const { count, lasting, isStill } = shortfall;
    if (!isSame || count < (this.missing?.count ?? 0)) this.missing = null;
    if (count > 0 && lasting === 0) return;

    const gone = sumOf(counted, (one) => one.gone.count);
    const stuck = lasting > 0 ? counted.filter(({ unstored }) => unstored > 0) : [];
    const waiting = sumOf(stuck, ({ unstored }) => unstored);
    // What a stuck link may still get is no loss. What an upstream out of view may have removed waits for its report.
    const unproven =
      sumOf(stuck, ({ held }) => held) + sumOf(counted, (one) => (one.latest.after ? 0 : one.gone.count));
    const skipped = Math.min(lasting, excess(count, unproven));
    const since = this.missing?.since ?? now.stamp.at;
    if (skipped <= gone || counted.every(({ isReported }) => isReported)) {
      this.missing =
        waiting > 0 ? { count: Math.max(Math.min(waiting, count), lasting - gone), links: stuck, since } : null;
      shortfall.settle(skipped);
      this.#settle(counted, { shortfall: skipped, open: count - skipped, isExact: this.#hasStayedExact }, before);
      this.#hasStayedExact = true;
      return;
    }
    // More is missing than the upstreams have removed, so a link that reports no lag has not caught up.
    const links = counted.filter((one) => !one.isReported && one.unsettled >= lasting - gone);
    const isMoving = isPure && counted.length === 1 && !isStill;
    const suspects = links.length > 0 ? links : counted.filter(({ isReported }) => !isReported);
    this.missing = isMoving ? null : { count: lasting - gone, links: suspects, since };
    shortfall.settle(0);
  }

  #settle(ledgers: readonly LinkLedger[], terms: Parameters<typeof settle>[1], before: StreamReading): void {
    const { proven, possible } = settle(ledgers, terms);
    const extend = (known: SkipSpell | null, skip: Skip | null) => {
      // A loss during an outage is only counted after it.
      const since = localMs(Math.min(before.stamp.at, ...(skip?.links.map(({ intactAt }) => intactAt) ?? [])));
      const spell = skip && extendSpell(known, { ...skip, since, lastAt: this.latest.stamp.at });
      if (skip === null || spell === null) return known;
      const links = new Set([...(spell.count > skip.count ? (known?.links ?? []) : []), ...skip.links]);
      return { ...spell, links: [...links] };
    };
    this.skipped = extend(this.skipped, proven);
    this.possiblySkipped = extend(this.possiblySkipped, possible);
  }
}

/** A source with another filter is a new one to the server, and reads its upstream from the start. */
export function idOf(link: UpstreamLink): string {
  return [labelOf(link), ...link.filters].join(' ');
}

function sumOf(ledgers: readonly LinkLedger[], amount: (ledger: LinkLedger) => number): number {
  return ledgers.reduce((sum, one) => sum + amount(one), 0);
}
