import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { Deadline } from './deadline.ts';
import type { LinkMessage, ServerLink } from './link.ts';
import { openReplyInbox } from './shared-inbox.ts';
import { afterReading } from './silence.ts';
import type { StateHolder } from './state.ts';
import type { Subject } from './subject.ts';
import type { Gathered, GatherOptions, Reply, TransportError, UnpackError } from './transport.ts';
import { contentEncodingOf, unpack } from './unpack.ts';

/** How long an inbox stays open for late replies (ms). */
const lateWindow: DurationMs = 10_000;

/** What one exchange needs from its environment. */
export interface ExchangeContext {
  readonly link: ServerLink;
  /** For a link without a shared inbox. */
  readonly inbox: () => Subject;
  readonly states: StateHolder;
  readonly clock: Clock;
  readonly maxReplyBytes: number;
  /** Called with the size of every payload, in bytes as received. */
  readonly received: (bytes: number) => void;
}

/**
 * Sends one request and collects the replies on a subject of its own, so that late replies never enter another round.
 */
export function exchange(
  context: ExchangeContext,
  subject: Subject,
  body: Uint8Array,
  options: GatherOptions,
): Promise<Result<Gathered, TransportError>> {
  return new Promise((resolve, reject) => new Exchange(context, options, resolve, reject).start(subject, body));
}

class Exchange {
  readonly #replies: Reply[] = [];
  readonly #damaged: UnpackError[] = [];
  readonly #startedAt: LocalMs;
  readonly #undo: (() => void)[] = [];
  readonly #deadline: Deadline;
  #closeInbox: () => void = () => undefined;
  #isSubscription = false;
  #interrupted: boolean;
  #isLinkSilent = false;
  #complete = false;
  #over = false;
  #cancelQuiet: () => void = () => undefined;
  #quietSince = -Infinity;
  /** Replies are decompressed one at a time, which keeps them in order and needs only one buffer. */
  #unpacking: Promise<void> = Promise.resolve();

  constructor(
    private readonly context: ExchangeContext,
    private readonly options: GatherOptions,
    private readonly resolve: (result: Result<Gathered, TransportError>) => void,
    private readonly reject: (bug: unknown) => void,
  ) {
    this.#startedAt = context.clock.now();
    this.#interrupted = context.states.state !== 'live';
    const hasReply = () => this.#replies.length + this.#damaged.length > 0;
    this.#deadline = new Deadline(context.link, context.clock, hasReply, (link) => {
      this.#isLinkSilent = link === 'silent';
      this.#finish();
    });
  }

  start(subject: Subject, body: Uint8Array): void {
    const { link, inbox, states } = this.context;
    const { gzip = false, signal, enough } = this.options;
    const aborted = () => this.#fail({ code: 'aborted' });
    const finish = () => this.#finish();
    const replies = openReplyInbox(link, inbox, {
      message: (message) => this.#take(message),
      denied: () => this.#fail({ code: 'denied', operation: 'subscribe' }),
    });
    this.#closeInbox = replies.close;
    this.#isSubscription = replies.isSubscription === true;
    this.#setDeadline();
    this.#undo.push(
      link.onDenied((denied) => denied === subject && this.#fail({ code: 'denied', operation: 'publish' })),
      states.onChange((state) => {
        this.#interrupted = true;
        if (state === 'closed') this.#fail({ code: 'closed' });
      }),
      // No reply can arrive after that. The state does not change if a renewal has replaced the link.
      link.onEnd(() => {
        this.#interrupted = true;
        this.#finish();
      }),
      () => this.#deadline.cancel(),
      () => this.#cancelQuiet(),
    );
    signal?.addEventListener('abort', aborted);
    this.#undo.push(() => signal?.removeEventListener('abort', aborted));
    enough?.addEventListener('abort', finish);
    this.#undo.push(() => enough?.removeEventListener('abort', finish));
    link.publish({ subject, body, reply: replies.subject, gzip });
  }

  #setDeadline(): void {
    const { deadlineMs, extraMs } = this.options;
    this.#deadline.allow(deadlineMs + (extraMs?.() ?? 0));
  }

  #take({ subject, payload, headerBlock, noResponders }: LinkMessage): void {
    const { clock, received, maxReplyBytes } = this.context;
    received(payload.byteLength);
    if (noResponders) {
      this.#fail({ code: 'noResponders' });
      return;
    }
    const reply = { subject, payload, headerBlock, receivedAt: clock.now() };
    this.#awaitQuiet(reply.receivedAt);
    const isOverdue = this.#over;
    if (this.options.gzip === true || payload.byteLength > maxReplyBytes) {
      this.#unpacking = this.#unpacking.then(() => this.#unpack(reply, isOverdue)).catch(this.reject);
      return;
    }
    // A batch has thousands of replies, and a promise for each would cost more than reading it.
    try {
      if (isOverdue) this.options.late?.take(reply);
      else this.#accept(reply);
    } catch (bug) {
      this.reject(bug);
    }
  }

  /** Replies that arrive within a millisecond share a timer. */
  #awaitQuiet(now: LocalMs): void {
    const { quietMs } = this.options;
    if (quietMs === undefined || this.#over || Math.abs(now - this.#quietSince) < 1) return;
    this.#cancelQuiet();
    this.#cancelQuiet = afterReading(this.context.clock, quietMs, () => this.#finish());
    this.#quietSince = now;
  }

  async #unpack(message: Reply, isOverdue: boolean): Promise<void> {
    const { late, gzip = false } = this.options;
    const isLate = isOverdue || this.#complete;
    if (isLate && late === undefined) return;
    const encoding = gzip ? contentEncodingOf(message.headerBlock) : undefined;
    const unpacked = await unpack(message.payload, encoding, this.context.maxReplyBytes);
    if (!unpacked.ok) {
      if (isLate) return;
      this.#damaged.push(unpacked.error);
      if (typeof this.options.expect === 'number') this.#count();
      return;
    }
    const reply = { ...message, payload: unpacked.value };
    if (isLate) late?.take(reply);
    else this.#accept(reply);
  }

  #accept(reply: Reply): void {
    const { expect, extraMs, keepsLast } = this.options;
    this.#replies[keepsLast ? 0 : this.#replies.length] = reply;
    if (typeof expect === 'number') this.#count();
    else if (expect?.(reply)) this.#completed();
    else if (extraMs) this.#setDeadline();
  }

  #count(): void {
    if (this.#replies.length + this.#damaged.length === this.options.expect) this.#completed();
  }

  #completed(): void {
    this.#complete = true;
    this.#finish();
  }

  /** Stops accepting replies. Those already received still count. */
  #finish(): void {
    if (this.#over) return;
    this.#end();
    if (this.options.late?.isPossible() === true && !this.#mayBeRefused) this.#linger();
    else this.#closeInbox();
    const conclude = () => this.resolve(this.#conclusion());
    // Completed by the reply that is being decompressed, so there is nothing to wait for.
    if (this.#complete) conclude();
    else void this.#unpacking.then(conclude);
  }

  /** Silence then says nothing about the servers, and the next request needs the subscription. */
  get #mayBeRefused(): boolean {
    return this.#isSubscription && this.context.link.isLimited;
  }

  #linger(): void {
    const { clock, link } = this.context;
    const cancel = clock.after(lateWindow, () => {
      forget();
      this.#closeInbox();
    });
    const forget = link.onEnd(cancel);
  }

  #conclusion(): Result<Gathered, TransportError> {
    if (this.#replies.length === 0 && this.#damaged.length === 0) {
      return err({ code: this.#interrupted || this.#mayBeRefused ? 'interrupted' : 'timeout' });
    }
    return ok({
      replies: this.#replies,
      damaged: this.#damaged,
      complete: this.#complete,
      interrupted: this.#interrupted || this.#isLinkSilent,
      startedAt: this.#startedAt,
      endedAt: this.context.clock.now(),
    });
  }

  #fail(error: TransportError): void {
    if (this.#over) return;
    this.#end();
    this.#closeInbox();
    this.resolve(err(error));
  }

  #end(): void {
    this.#over = true;
    this.#undo.forEach((undo) => undo());
  }
}
