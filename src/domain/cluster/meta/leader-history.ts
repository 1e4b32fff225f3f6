import type { DomainName, PeerId, ServerName } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { pollDuration, type LeaderEvidence } from './leader-evidence.ts';

/** A meta group's leaders since Conclave began to watch it: contiguous spans, oldest first. */
export interface LeaderHistory {
  readonly domain: DomainName;
  /** The last one is open: its `to` is `null`. */
  readonly spans: readonly LeaderSpan[];
}

export type LeaderSpan = LeaderTerm | LeaderlessSpan | UnobservedSpan;

interface LeaderTerm {
  readonly kind: 'reign';
  readonly leader: ElectedLeader;
  readonly from: LocalMs;
  readonly to: LocalMs | null;
  /**
   * `before`: already the leader when the page connected. `seen`: inferred from a reply, so the term may have started
   * slightly earlier.
   */
  readonly begin: 'before' | 'elected' | 'seen';
}

/** A span without a leader. */
interface LeaderlessSpan {
  readonly kind: 'gap';
  readonly from: LocalMs;
  readonly to: LocalMs | null;
  /** `noQuorum`: too few peers responded at some point. */
  readonly why: 'electing' | 'noQuorum';
}

/** The leader is unknown: there was no connection, or the page was not running. */
interface UnobservedSpan {
  readonly kind: 'unseen';
  readonly from: LocalMs;
  readonly to: LocalMs | null;
}

/** An advisory has only the peer id; `server` is `null` until its name is known. */
interface ElectedLeader {
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
}

export type ServerNamesByPeerId = ReadonlyMap<PeerId, ServerName>;

/** Older spans are dropped. */
const maxSpans = 200;

/** Builds a group's timeline from its evidence, in time order. */
export function spansOf(evidence: readonly LeaderEvidence[], names: ServerNamesByPeerId): readonly LeaderSpan[] {
  const timeline = new TimelineBuilder();
  for (const entry of evidence) timeline.read(entry, names);
  return timeline.spans.slice(-maxSpans);
}

/** The history once it is no longer updated. */
export function toStaleLeaderHistory(history: LeaderHistory, lastSeen: LocalMs): LeaderHistory {
  const open = history.spans.at(-1);
  if (open === undefined || open.kind === 'unseen') return history;
  const to = later(lastSeen, open.from);
  return {
    ...history,
    spans: [...history.spans.slice(0, -1), { ...open, to }, { kind: 'unseen', from: to, to: null }],
  };
}

class TimelineBuilder {
  readonly #closed: LeaderSpan[] = [];
  #open: LeaderSpan | null = null;
  /** The latest evidence that confirms the open span. */
  #seen: LocalMs | null = null;
  #election: { readonly at: LocalMs; readonly leader: ElectedLeader } | null = null;

  get spans(): readonly LeaderSpan[] {
    return this.#open === null ? this.#closed : [...this.#closed, this.#open];
  }

  read(evidence: LeaderEvidence, names: ServerNamesByPeerId): void {
    switch (evidence.kind) {
      case 'elected':
        this.#elected(evidence.at, { server: names.get(evidence.leader) ?? null, peer: evidence.leader });
        break;
      case 'led':
        this.#led(evidence.at, { server: evidence.leader, peer: null });
        break;
      case 'without':
        this.#without(evidence);
        break;
      case 'unseen':
        if (this.#open !== null && this.#open.kind !== 'unseen')
          this.#begin({ kind: 'unseen', from: evidence.at, to: null });
    }
  }

  #elected(at: LocalMs, leader: ElectedLeader): void {
    const open = this.#open;
    this.#election = { at, leader };
    // A reply showed this leader before the advisory arrived.
    if (
      open?.kind === 'reign' &&
      open.begin === 'seen' &&
      isSame(open.leader, leader) &&
      isWithinRound(open.from, at)
    ) {
      this.#open = { ...open, begin: 'elected' };
      return;
    }
    this.#begin({ kind: 'reign', leader, from: at, to: null, begin: 'elected' });
  }

  #led(at: LocalMs, leader: ElectedLeader): void {
    this.#forgetFirstRound(at);
    const open = this.#open;
    if (open?.kind === 'reign' && isSame(open.leader, leader)) this.#seen = at;
    else if (!this.#isOvertaken(at, leader))
      this.#begin({ kind: 'reign', leader, from: at, to: null, begin: open === null ? 'before' : 'seen' });
  }

  #without({ at, since, why }: Extract<LeaderEvidence, { kind: 'without' }>): void {
    const open = this.#open;
    if (this.#isOvertaken(at, null)) return;
    if (open?.kind === 'gap') {
      // During the first poll too few peers may have responded yet. After that, any loss of quorum marks the whole
      // span.
      if (why === 'noQuorum' || isWithinRound(open.from, at)) this.#open = { ...open, why };
      return;
    }
    // The leader was lost after it was last seen leading, and not during the poll in which it was announced.
    const announced = this.#election === null ? since : localMs(this.#election.at + pollDuration);
    const from = open?.kind === 'reign' ? later(later(since, this.#seen ?? open.from), announced) : at;
    this.#begin({ kind: 'gap', from: earlier(from, at), to: null, why });
  }

  /**
   * At startup and after a reconnect, replies arrive one by one, so a lack of quorum in the first poll means nothing.
   */
  #forgetFirstRound(at: LocalMs): void {
    const before = this.#closed.at(-1);
    if (this.#open?.kind !== 'gap' || (before !== undefined && before.kind !== 'unseen')) return;
    if (!isWithinRound(this.#open.from, at)) return;
    this.#closed.pop();
    this.#open = before === undefined ? null : { ...before, to: null };
  }

  /** Whether a recent election supersedes a reply that shows another leader, or none. */
  #isOvertaken(at: LocalMs, leader: ElectedLeader | null): boolean {
    if (this.#election === null || !isWithinRound(this.#election.at, at)) return false;
    return leader === null || !isSame(this.#election.leader, leader);
  }

  #begin(span: LeaderSpan): void {
    const open = this.#open;
    // Drop spans that start and end in the same millisecond.
    if (open !== null && span.from > open.from) this.#closed.push({ ...open, to: span.from });
    this.#open = span;
    this.#seen = span.from;
  }
}

function isSame(a: ElectedLeader, b: ElectedLeader): boolean {
  if (a.server !== null && b.server !== null) return a.server === b.server;
  return a.peer !== null && a.peer === b.peer;
}

const isWithinRound = (from: LocalMs, at: LocalMs) => at - from < pollDuration;
const later = (a: LocalMs, b: LocalMs) => (a > b ? a : b);
const earlier = (a: LocalMs, b: LocalMs) => (a < b ? a : b);
