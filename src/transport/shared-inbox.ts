import { randomId } from '#lib/random-id.ts';
import type { LinkHandler, ReplyInbox, ServerLink } from './link.ts';
import { anyToken, subject } from './subject.ts';

/** One wildcard subscription for the replies to all requests of a link, because an account may limit subscriptions. */
export class SharedInbox {
  readonly #root: readonly string[];
  readonly #handlers = new Map<string, LinkHandler>();
  #opened = 0;
  #isDenied = false;

  constructor(link: Pick<ServerLink, 'subscribe'>, prefix: readonly string[]) {
    this.#root = [...prefix, randomId()];
    link.subscribe(subject(...this.#root, anyToken), {
      message: (message) => this.#handlers.get(message.subject)?.message(message),
      denied: () => {
        this.#isDenied = true;
        for (const handler of [...this.#handlers.values()]) handler.denied();
      },
    });
  }

  /** `null`: the user may not subscribe to it, as with the permission `_INBOX.*`. */
  open(handler: LinkHandler): ReplyInbox | null {
    if (this.#isDenied) return null;
    this.#opened += 1;
    const reply = subject(...this.#root, this.#opened.toString(36));
    this.#handlers.set(reply, handler);
    return { subject: reply, close: () => void this.#handlers.delete(reply) };
  }
}

/** A reply subject for one request: under the link's shared inbox, or else with a subscription to `own`. */
export function openReplyInbox(link: ServerLink, own: ReplyInbox['subject'], handler: LinkHandler): ReplyInbox {
  return link.sharedInbox?.open(handler) ?? { subject: own, close: link.subscribe(own, handler), isSubscription: true };
}
