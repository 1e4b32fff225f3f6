import { randomId } from '#lib/random-id.ts';
import type { LinkHandler, ReplyInbox, ServerLink } from './link.ts';
import { anyToken, below, subject, type Subject } from './subject.ts';

/** One wildcard subscription for the replies to all requests of a link, because an account may limit subscriptions. */
export class SharedInbox {
  readonly #root: Subject;
  /** By the number that ends the reply subject. */
  readonly #handlers = new Map<number, LinkHandler>();
  #opened = 0;
  isDenied = false;

  constructor(link: Pick<ServerLink, 'subscribe'>, prefix: readonly string[]) {
    const root = [...prefix, randomId()];
    this.#root = subject(...root);
    link.subscribe(subject(...root, anyToken), {
      message: (message) => this.#handlers.get(Number(message.subject.slice(this.#root.length + 1)))?.message(message),
      denied: () => {
        this.isDenied = true;
        for (const handler of [...this.#handlers.values()]) handler.denied();
      },
    });
  }

  /** `null`: the user may not subscribe to it, as with the permission `_INBOX.*`. */
  open(handler: LinkHandler): ReplyInbox | null {
    if (this.isDenied) return null;
    const number = (this.#opened += 1);
    this.#handlers.set(number, handler);
    return { subject: below(this.#root, String(number)), close: () => void this.#handlers.delete(number) };
  }
}

/** A reply subject for one request: under the link's shared inbox, or else with a subscription to `own`. */
export function openReplyInbox(link: ServerLink, own: () => Subject, handler: LinkHandler): ReplyInbox {
  const shared = link.sharedInbox?.open(handler);
  if (shared) return shared;
  const reply = own();
  return { subject: reply, close: link.subscribe(reply, handler), isSubscription: true };
}
