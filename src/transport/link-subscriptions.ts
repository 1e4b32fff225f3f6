import { isSubset } from '#domain/base/subjects.ts';
import type { LinkHandler, LinkMessage, ServerLink } from './link.ts';
import type { Subject } from './subject.ts';
import type { Unsubscribe } from './transport.ts';

/** Kept free for what needs subscriptions of its own: a pull, a backup, and the client library's buckets. */
const spare = 3;

interface Wish {
  readonly subject: Subject;
  readonly handler: LinkHandler;
}

/** A subscription at the server, and all that it serves. */
interface Carrier {
  readonly subject: Subject;
  /** Its first token, which rules out most covers at little cost. */
  readonly head: string;
  readonly wishes: Set<Wish>;
  readonly end: Unsubscribe;
}

/**
 * The subscriptions to events on one link. One that an earlier one covers costs nothing. If the account limits
 * subscriptions, the latest are given up until requests have room.
 */
export class LinkSubscriptions {
  /** Oldest first. */
  readonly #carriers: Carrier[] = [];
  readonly #givenUp = new Set<Wish>();
  /** How many there may be, once the server has refused one. */
  #room = Infinity;
  #isProbeDue = false;

  constructor(
    private readonly link: ServerLink,
    private readonly newInbox: () => Subject,
  ) {
    link.onLimit(() => this.#giveUpLatest());
  }

  /** The subjects that do not arrive for lack of room. */
  get givenUp(): readonly Subject[] {
    return [...new Set([...this.#givenUp].map(({ subject }) => subject))];
  }

  add(subject: Subject, handler: LinkHandler): Unsubscribe {
    const wish = { subject, handler };
    this.#place(wish);
    return () => this.#remove(wish);
  }

  #place(wish: Wish): void {
    const { subject } = wish;
    const [head = ''] = subject.split('.', 1);
    const covering = this.#carriers.find(
      (one) => (one.head === head || one.head === '*') && isSubset(subject, one.subject),
    );
    if (covering) covering.wishes.add(wish);
    else if (this.#carriers.length >= this.#room) this.#givenUp.add(wish);
    else {
      const wishes = new Set([wish]);
      const end = this.link.subscribe(subject, {
        message: (message) => deliver(carrier, message),
        denied: () => this.#denied(carrier),
      });
      const carrier: Carrier = { subject, head, wishes, end };
      this.#carriers.push(carrier);
      this.#probeSoon();
    }
  }

  /** A subscription that only narrower ones still need would bring more than they want, such as a flood. */
  #remove(wish: Wish): void {
    this.#givenUp.delete(wish);
    const carrier = this.#carriers.find(({ wishes }) => wishes.delete(wish));
    if (!carrier || [...carrier.wishes].some(({ subject }) => subject === carrier.subject)) return;
    this.#carriers.splice(this.#carriers.indexOf(carrier), 1);
    // Where there is room, the new ones come first, so that nothing is lost in between.
    const isTight = this.#room !== Infinity;
    if (isTight) carrier.end();
    const waiting = [...carrier.wishes, ...this.#givenUp];
    this.#givenUp.clear();
    for (const other of waiting) this.#place(other);
    if (!isTight) carrier.end();
  }

  /** The narrower subjects may be allowed. */
  #denied(carrier: Carrier): void {
    if (!this.#carriers.includes(carrier)) return;
    this.#drop(carrier);
    for (const wish of carrier.wishes)
      if (wish.subject === carrier.subject) wish.handler.denied();
      else this.#place(wish);
  }

  #drop(carrier: Carrier): void {
    this.#carriers.splice(this.#carriers.indexOf(carrier), 1);
    carrier.end();
  }

  /** Servers refuse in order, so one for each refusal removes all that were refused, and then makes the spare room. */
  #giveUpLatest(): void {
    const latest = this.#carriers.at(-1);
    if (latest) this.#drop(latest);
    for (const wish of latest?.wishes ?? []) this.#givenUp.add(wish);
    this.#room = this.#carriers.length;
  }

  /** No server tells its limit. Subscribing to more for a moment causes a refusal for each spare that is lacking. */
  #probeSoon(): void {
    if (this.#isProbeDue || this.#room !== Infinity) return;
    this.#isProbeDue = true;
    queueMicrotask(() => {
      this.#isProbeDue = false;
      if (this.#carriers.length === 0) return;
      const unheard = { message: () => undefined, denied: () => undefined };
      const ends = Array.from({ length: spare }, () => this.link.subscribe(this.newInbox(), unheard));
      for (const end of ends) end();
    });
  }
}

function deliver({ subject: wide, wishes }: Carrier, message: LinkMessage): void {
  for (const { subject, handler } of [...wishes])
    if (subject === wide || isSubset(message.subject, subject)) handler.message(message);
}
