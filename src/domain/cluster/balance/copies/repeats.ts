import { approximate } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { givenUpAfter, goneUpTo, type LinkLedger } from './link-ledger.ts';

/** Messages that a stream's sources have delivered more than once. The count is a lower bound. */
export interface Repeated {
  readonly count: number;
  readonly since: LocalMs;
  readonly lastAt: LocalMs;
}

/**
 * After an outage, a source may resume at a message that its stream has stored already. A stream without subjects stores at
 * most one message for each sequence that its sources pass, so `positions − last sequence` never falls unless that happens.
 * A fall is measured from a time at which no message can have been under way.
 */
export class Repeats {
  found: Repeated | null = null;
  #links: readonly LinkLedger[] = [];
  /** The highest that the difference is proven to have been. */
  #proven = -Infinity;
  /** A difference that is proven if the stream stores nothing until the servers have given up what was under way. */
  #pending: { readonly difference: number; readonly stream: StreamReading } | null = null;

  /** `links`: all that the stream has, or none if some were not compared. */
  enter(stream: StreamReading, links: readonly LinkLedger[]): void {
    const isSame = links.length === this.#links.length && links.every((one) => this.#links.includes(one));
    const isCountable = links.length > 0 && storesOnlyCopies(stream) && !links.some(isBeyondUpstream);
    if (!isSame || !isCountable) [this.#links, this.#proven, this.#pending] = [links, -Infinity, null];
    if (!isCountable) return;
    const lastSeq = approximate(stream.state.lastSeq);
    const passed = links.reduce((sum, one) => sum + certainPosition(one), 0);
    this.#prove(passed - lastSeq, stream, passed === 0);
    if (links.some(({ latest }) => latest.after === undefined)) return;
    const fall = this.#proven - (links.reduce((sum, { position }) => sum + position.most, 0) - lastSeq);
    if (fall <= 0) return;
    const { at } = stream.stamp;
    this.found = { count: (this.found?.count ?? 0) + fall, since: this.found?.since ?? at, lastAt: at };
    [this.#proven, this.#pending] = [this.#proven - fall, null];
  }

  #prove(difference: number, stream: StreamReading, isUnread: boolean): void {
    if (isUnread) this.#proven = Math.max(this.#proven, difference);
    const pending = this.#pending;
    if (pending?.stream.state.lastSeq === stream.state.lastSeq) {
      if (stream.stamp.at - pending.stream.stamp.at < givenUpAfter) return;
      this.#proven = Math.max(this.#proven, pending.difference);
    }
    this.#pending = { difference, stream };
  }
}

/** The server stores delete markers by itself. A mirror cannot hold a sequence twice. */
function storesOnlyCopies({ config, state }: StreamReading): boolean {
  const hasMarkers = Boolean(config.other['subject_delete_marker_ttl']);
  return config.subjects.length === 0 && config.mirrorOf === null && !hasMarkers && typeof state.lastSeq === 'number';
}

/** Its position belongs to an earlier upstream of the same name. */
function isBeyondUpstream({ position, upstream }: LinkLedger): boolean {
  return position.least > upstream.latest.state.lastSeq;
}

/** An inferred position may be too high, but a link cannot read what its upstream has removed. */
function certainPosition({ isReported, position, latest }: LinkLedger): number {
  if (isReported) return position.least;
  return latest.before ? Math.min(goneUpTo(latest.before), position.most) : 0;
}
