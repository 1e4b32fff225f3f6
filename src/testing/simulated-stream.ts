import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { serverTime, work, worker, type WorkChange } from './work-states.ts';

interface Stored {
  readonly seq: number;
  readonly subject: string;
  readonly at: number;
}

/** A stream with one consumer, as a server keeps them, for tests that take hours in real time. It knows the true counts. */
export class SimulatedStream {
  readonly truth = { accepted: 0, delivered: 0, acknowledged: 0, failed: 0, removedUnread: 0 };
  hasClient = false;
  #now = 0;
  #stored: Stored[] = [];
  #lastSeq = 0;
  #delivered = { consumerSeq: 0, streamSeq: 0, lastActive: null as number | null };
  #ackedAt: number | null = null;
  readonly #outstanding = new Map<number, { due: number; times: number }>();

  constructor(
    readonly config: Partial<ReportedStreamConfig>,
    public consumer: Partial<ReportedConsumerConfig> = {},
  ) {}

  publish(count = 1, subject = 'q.a'): this {
    const { maxMessages = 'unlimited', maxMessagesPerSubject = 'unlimited', discard } = this.config;
    for (let sent = 0; sent < count; sent += 1) {
      if (discard === 'new' && this.#stored.length === maxMessages) break;
      const message = { seq: (this.#lastSeq += 1), subject, at: this.#now };
      if (this.#matches(message)) this.truth.accepted += 1;
      else if (this.config.retention === 'interest') continue;
      const same = this.#stored.filter((one) => one.subject === subject);
      const displaced =
        same.length === maxMessagesPerSubject ? same : this.#stored.length === maxMessages ? this.#stored : [];
      this.remove((one) => one === displaced[0]);
      this.#stored.push(message);
    }
    return this;
  }

  /** Overdue messages come first. Returns the sequences. */
  fetch(count = Infinity): number[] {
    const again = [...this.#outstanding].flatMap(([seq, { due }]) => (due <= this.#now ? seq : []));
    const room = Number(this.consumer.maxAckPending ?? 1000) - this.#outstanding.size;
    const sequences = [
      ...again,
      ...this.#waiting()
        .slice(0, room)
        .map(({ seq }) => seq),
    ].slice(0, count);
    for (const seq of sequences) {
      const times = (this.#outstanding.get(seq)?.times ?? 0) + 1;
      const { consumerSeq, streamSeq } = this.#delivered;
      if (times === 1) this.truth.delivered += 1;
      this.#outstanding.set(seq, { times, due: this.#now + (this.consumer.ackWait ?? 30_000) });
      this.#delivered = { consumerSeq: consumerSeq + 1, streamSeq: Math.max(streamSeq, seq), lastActive: this.#now };
    }
    return sequences;
  }

  ack(sequences = [...this.#outstanding.keys()]): void {
    const upToLast = [...this.#outstanding.keys()].filter((seq) => seq <= Math.max(...sequences));
    for (const seq of this.consumer.ackPolicy === 'all' ? upToLast : sequences) {
      if (this.#outstanding.delete(seq)) this.truth.acknowledged += 1;
      this.#ackedAt = this.#now;
      if ((this.config.retention ?? 'limits') !== 'limits') this.remove((one) => one.seq === seq);
    }
  }

  nak(sequences: readonly number[], delay = 0): void {
    for (const seq of sequences) this.#outstanding.get(seq)!.due = this.#now + delay;
  }

  remove(isRemoved: (message: Stored) => boolean): void {
    this.truth.removedUnread += this.#waiting().filter(isRemoved).length;
    for (const { seq } of this.#stored.filter(isRemoved)) {
      if (!this.#outstanding.delete(seq)) continue;
      this.truth.failed += 1;
      // The server acknowledges it itself.
      this.#ackedAt = this.#now;
    }
    this.#stored = this.#stored.filter((one) => !isRemoved(one));
  }

  /** A state for `Watch`. `act` is called for each second. As in a real cluster, not every poll has the consumers. */
  running(act: (stream: this, second: number) => unknown = () => null, consumerPeriod = 16_000) {
    return work((ms) => {
      const { maxAge = 'unlimited' } = this.config;
      while (this.#now < ms) {
        this.#now += 1000;
        if (maxAge !== 'unlimited') this.remove(({ at }) => this.#now - at >= maxAge);
        act(this, this.#now / 1000);
      }
      return { S: { ...this.#report(), consumers: ms % consumerPeriod === 0 ? [this.#consumerReport()] : null } };
    });
  }

  #report(): WorkChange {
    const [first, last, messages] = [this.#stored[0], this.#stored.at(-1), this.#stored.length];
    const firstSeq = first?.seq ?? this.#lastSeq + 1;
    const state = {
      messages,
      bytes: 50 * messages,
      firstSeq,
      lastSeq: this.#lastSeq,
      firstTime: first ? serverTime(first.at) : null,
      lastTime: last ? serverTime(last.at) : null,
      subjects: new Set(this.#stored.map(({ subject }) => subject)).size,
      deleted: this.#lastSeq + 1 - firstSeq - messages,
      consumers: 1,
    };
    return { config: { subjects: ['q.>'], ...this.config }, state };
  }

  #consumerReport() {
    const time = (ms: number | null) => (ms === null ? null : serverTime(ms));
    const floor = Math.min(this.#delivered.streamSeq + 1, ...this.#outstanding.keys()) - 1;
    const isPush = this.consumer.deliverSubject !== undefined;
    const figures = {
      delivered: { ...this.#delivered, lastActive: time(this.#delivered.lastActive) },
      ackFloor: { consumerSeq: floor, streamSeq: floor, lastActive: time(this.#ackedAt) },
      pending: this.#waiting().length,
      ackPending: this.#outstanding.size,
      redelivered: [...this.#outstanding.values()].filter(({ times }) => times > 1).length,
      waiting: Number(this.hasClient && !isPush),
      pushBound: this.hasClient && isPush,
    };
    return worker(figures, this.consumer);
  }

  #waiting(): Stored[] {
    return this.#stored.filter((one) => one.seq > this.#delivered.streamSeq && this.#matches(one));
  }

  #matches({ subject }: Stored): boolean {
    return this.consumer.filterSubjects?.includes(subject) ?? true;
  }
}
