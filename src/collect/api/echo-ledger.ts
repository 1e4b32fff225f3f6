import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { PollPeriods } from '#domain/replies/observation.ts';

/**
 * `list`: all streams, or their names. `sweep`: the consumers of one stream after the other. `shown`: what is on screen
 * or has just changed. `limits`: the account's usage and limits.
 */
export type EchoKind = 'list' | 'sweep' | 'shown' | 'limits';

export interface EchoRead {
  readonly kind: EchoKind;
  /** Tells it from other reads of its kind, which take turns. */
  readonly key?: string;
  /** Of its echo, as expected. */
  readonly bytes: number;
}

const minute: DurationMs = 60_000;
/** The rest is for wrong estimates, and for the few requests that do not wait. */
const usableShare = 0.9;
/** These kinds are spread over time, so that they take no more than this of the limit. */
const pacedShares = { list: 0.4, shown: 0.2 } as const;
/** The sweep takes what a minute has left. It gets more of that if the list keeps it out of other minutes. */
const sweepShare = { least: 0.35, most: 0.75, onAverage: 0.3 } as const;
/** A read keeps its place in the queue, and an admitted one its credit, for this long without asking again. */
const patience: DurationMs = 12_000;
/** With less room than the read of a page takes, the small reads pause too. */
const leastRoom = 8192;

interface Entry {
  readonly at: number;
  readonly bytes: number;
  readonly kind?: EchoKind;
}

/**
 * Keeps the echo in one account within a limit in every minute. A reply that is larger than that cannot be divided: it
 * gets as many minutes to itself as pay for it.
 */
export class EchoLedger {
  #entries: Entry[] = [];
  /** Entered for admitted reads whose replies are still to come. */
  #prepaid: Entry = { at: 0, bytes: 0 };
  readonly #latest = new Map<EchoKind, Entry>();
  /** In the order in which they first asked. */
  readonly #waiting = new Map<string, EchoRead & { readonly askedAt: number }>();
  /** Of all replies so far. */
  total = 0;
  /** The total at which the echo could displace a message or fill the account. `null`: it is not known yet. */
  ceiling: number | null = Infinity;
  /** May each be read once without room, to learn whether there is some again. */
  readonly #exempt = new Set<EchoKind>();

  constructor(
    private readonly clock: Pick<Clock, 'now'>,
    private readonly bytesPerMinute: () => number,
  ) {}

  /** There is no room even for a list, which would show how much there is now. */
  get isPaused(): boolean {
    return this.ceiling !== null && !this.#hasRoom({ kind: 'list', bytes: this.#listBytes });
  }

  checkForRoom(): void {
    if (this.isPaused) this.#exempt.add('list').add('limits');
  }

  /** Enters a reply, whoever has asked for it. */
  charge(bytes: number): void {
    const at = this.clock.now();
    const paid = Math.min(bytes, this.#credit(at));
    this.total += bytes;
    this.#prepaid = { at: this.#prepaid.at, bytes: this.#credit(at) - paid };
    // A run has thousands of replies, so the old entries are not looked for with each.
    if (bytes > paid && this.#entries.push({ at, bytes: bytes - paid }) % 256 === 0) this.#entries = this.#current(at);
  }

  /** Whether the read may be sent now. If not, it keeps its turn for as long as it asks every few seconds. */
  admit(read: EchoRead): boolean {
    if (!this.#exempt.has(read.kind) && !this.#hasRoom(read)) return false;
    const at = this.clock.now();
    const [id, entries] = [`${read.kind} ${read.key ?? ''}`, this.#current(at)];
    for (const [other, { askedAt }] of this.#waiting)
      if (Math.abs(at - askedAt) > patience) this.#waiting.delete(other);
    this.#waiting.set(id, { ...read, askedAt: at });
    const ahead = new Map<EchoKind, EchoRead>();
    for (const [other, one] of this.#waiting) {
      if (other === id) break;
      if (!ahead.has(one.kind)) ahead.set(one.kind, one);
    }
    if (ahead.has(read.kind) || !this.#isDue(read, entries, at)) return false;
    const taken = sum(entries) + sum([...ahead.values()].filter((one) => this.#isDue(one, entries, at)));
    if (taken > 0 && taken + read.bytes > this.#usable) return false;
    this.#waiting.delete(id);
    this.#exempt.delete(read.kind);
    this.#entries = [...entries, { at, bytes: read.bytes, kind: read.kind }];
    this.#prepaid = { at, bytes: this.#credit(at) + read.bytes };
    this.pace(read);
    return true;
  }

  /** Makes the next read of its kind wait until this one is paid for. */
  pace({ kind, bytes }: EchoRead): void {
    this.#latest.set(kind, { at: this.clock.now(), bytes });
  }

  /** How often a list and a sweep with an echo of these sizes get their turn. */
  periods(list: number, sweep: number): PollPeriods {
    const paidIn = (bytes: number, share: number) => (minute * bytes) / (share * this.#usable);
    const period = (bytes: number, share: number) => paidIn(bytes, share) + Math.min(minute, paidIn(bytes, 0.25));
    const streams = period(list, pacedShares.list);
    return { streams, consumers: Math.max(streams, period(sweep, sweepShare.onAverage)) };
  }

  get #listBytes(): number {
    return this.#latest.get('list')?.bytes ?? 0;
  }

  /** A list does not count its own echo yet, and the other reads leave room for the next one. */
  #hasRoom({ kind, bytes }: EchoRead): boolean {
    const lists = kind === 'list' ? 1 : 2;
    const needed = this.#credit(this.clock.now()) + Math.max(leastRoom, bytes + lists * this.#listBytes);
    return this.ceiling !== null && this.total + needed < this.ceiling;
  }

  get #usable(): number {
    return usableShare * this.bytesPerMinute();
  }

  #credit(now: number): number {
    return Math.abs(now - this.#prepaid.at) > patience ? 0 : this.#prepaid.bytes;
  }

  #current(now: number): Entry[] {
    // A second longer, because an admitted read is stored only when it is answered.
    return this.#entries.filter(
      ({ at, bytes }) => Math.abs(now - at) < 1000 + minute * Math.max(1, bytes / this.#usable),
    );
  }

  #isDue({ kind, bytes }: EchoRead, entries: readonly Entry[], now: number): boolean {
    if (kind === 'limits') return true;
    if (kind === 'sweep') {
      const ofList = this.#listBytes / this.#usable;
      const share = Math.min(Math.max(ofList, sweepShare.least), sweepShare.most);
      const own = sum(entries.filter((entry) => entry.kind === kind));
      return own === 0 || own + bytes <= share * this.#usable;
    }
    const latest = this.#latest.get(kind);
    return !latest || Math.abs(now - latest.at) >= (minute * latest.bytes) / (pacedShares[kind] * this.#usable);
  }
}

function sum(all: readonly { readonly bytes: number }[]): number {
  return all.reduce((total, { bytes }) => total + bytes, 0);
}
