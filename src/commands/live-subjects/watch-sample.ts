import type { LocalMs } from '#domain/base/time.ts';
import { maxWatchedBytes, maxWatchRate, type WatchCounts, type WatchedMessage } from '#domain/live-subjects/watch.ts';
import type { PulledMessage } from '#transport/account-client.ts';

/** What waits for a page that reads slowly, in seconds at the full rate. */
const maxUnreadSeconds = 4;

interface Unread {
  /** The job's revision when it arrived. */
  readonly revision: number;
  readonly bytes: number;
  readonly message: WatchedMessage;
}

/** Counts all messages of a watch, and holds as many as its rate allows until the page has them. */
export class WatchSample {
  readonly counts: Record<keyof WatchCounts, number> = { received: 0, dropped: 0, withheld: 0 };
  #unread: Unread[] = [];
  #unreadBytes = 0;
  #second = { began: -Infinity, messages: 0, bytes: 0 };

  constructor(private readonly isWithheld: (subject: string) => boolean) {}

  /** Returns whether the message is held. `read` is called only then, which keeps a flood cheap. */
  offer(subject: string, read: () => PulledMessage, at: LocalMs, revision: number): boolean {
    this.counts.received += 1;
    if (at - this.#second.began >= 1000) this.#second = { began: at, messages: 0, bytes: 0 };
    const loss = this.isWithheld(subject) ? 'withheld' : this.#isFull() ? 'dropped' : null;
    if (loss !== null) {
      this.counts[loss] += 1;
      return false;
    }
    const { body: whole, ...rest } = read();
    // The body is copied, because a view would keep all that the socket has read with it.
    const body = new Uint8Array(whole.subarray(0, maxWatchedBytes));
    const bytes = body.length + String(rest.headers).length + subject.length;
    const message = { ...rest, number: this.counts.received, at, body, size: whole.length };
    this.#unread.push({ revision, bytes, message });
    this.#unreadBytes += bytes;
    this.#second.messages += 1;
    this.#second.bytes += bytes;
    return true;
  }

  /** The messages that a page at this revision lacks. Those that it has are let go. */
  after(revision: number): readonly WatchedMessage[] {
    this.#unread = this.#unread.filter((one) => one.revision >= revision);
    this.#unreadBytes = this.#unread.reduce((sum, { bytes }) => sum + bytes, 0);
    return this.#unread.map(({ message }) => message);
  }

  #isFull(): boolean {
    const messages = Math.max(this.#second.messages, this.#unread.length / maxUnreadSeconds);
    const bytes = Math.max(this.#second.bytes, this.#unreadBytes / maxUnreadSeconds);
    return messages >= maxWatchRate.messages || bytes >= maxWatchRate.bytes;
  }
}
