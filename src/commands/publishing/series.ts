import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import {
  fillTemplate,
  maxPublishCount,
  type Publication,
  type PublishManyArgs,
  type PublishManyReport,
} from '#domain/publishing/publish.ts';
import { subjectRefusal } from '#domain/publishing/publish-subject.ts';
import { isRollup } from '#domain/publishing/rollup.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { isPassing } from '#collect/jetstream/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { shortLivedBytes } from '#lib/short-lived-bytes.ts';
import type { ClientMessage } from '#transport/account-client.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { JobContext, JobStarter } from '#commands/account/jobs.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { admitTo, type Admitted } from '#commands/interlock/interlock.ts';
import { canHarm, countHarmless } from './harmless.ts';
import { ackDeadline, messageOf, outgoing, rollupUnconfirmed, sentOf, type Sent } from './publish.ts';

/** What may await acknowledgement at a time. Awaiting one takes about `bytesForEach` of memory. */
const maxUnacknowledged = { bytes: 2 * 1024 * 1024, bytesForEach: 1024 } as const;
/** How many messages may be on their way at the start, and after a failure. */
const firstWindow = 64;
/** The most that is sent in one turn. */
const maxPerTurn = 256;
/** Only while messages are acknowledged within this time may more be on their way, so a slow stream misses no deadline (ms). */
const promptAck: DurationMs = 500;
/** After this many consecutive failures, the stream is rejecting messages or is gone. An election ends much sooner. */
const maxFailures = 40;
/** Pause after a failure (ms). Until a leader is elected, publishing fails immediately with no responders. */
const failurePause: DurationMs = 250;
/** Others publish too, so a slow series asks again this often whether the stream has room (ms). */
const maxCheckAge: DurationMs = 1000;

/** The most that a series has on its way at one time: at least one message. */
export function seriesWindow({ body, headers, count }: PublishManyArgs): {
  readonly messages: number;
  readonly bytes: number;
} {
  const sample = fillTemplate(body + headers.join(), { n: maxPublishCount, time: new Date(0).toISOString() });
  const size = Math.max(shortLivedBytes(sample).length, maxUnacknowledged.bytesForEach);
  const messages = Math.max(1, Math.min(count, Math.floor(maxUnacknowledged.bytes / size)));
  return { messages, bytes: messages * size };
}

/** Publishes a series of messages, each once. */
export function publishMany(
  deps: PipelineDeps,
  args: PublishManyArgs,
  page: QueryingPage,
): Result<JobStarter, AccountQueryError> {
  const transport = ownConnection(deps, streamPlace(args.stream).account);
  if (!transport.ok) return transport;
  return ok((context) => {
    // A series leaves the thread to others whenever it awaits acknowledgements. Only a tenant's has to rest besides.
    const turn = page.service?.tenant && context.turn;
    const series = new PublishSeries(deps, args, transport.value, { ...context, turn });
    return { report: () => ({ report: series.report }), run: () => series.run(), link: transport.value };
  });
}

type Counts = { -readonly [Key in Exclude<keyof PublishManyReport, 'kind' | 'left'>]: PublishManyReport[Key] };

/** `upTo`: how many messages of the series are admitted so far. */
type AdmittedPart = Admitted<{ readonly config: StreamConfig; readonly upTo: number }>;

class PublishSeries {
  readonly #counts: Counts;
  readonly #largestWindow: number;
  /** How many messages may be on their way. */
  #window = 0;
  #failures = 0;
  #lastFailure: AccountQueryError | null = null;
  /** No message from this number on can be stored, so a series that goes on there neither repeats nor skips one. */
  #afterStored: number;
  #onSettled = (): void => undefined;

  constructor(
    private readonly deps: PipelineDeps,
    private readonly args: PublishManyArgs,
    private readonly transport: Transport,
    private readonly job: JobContext,
  ) {
    this.#counts = {
      count: Math.min(args.count, maxPublishCount),
      next: args.from,
      sent: 0,
      stored: 0,
      duplicates: 0,
      notStored: 0,
      unknown: 0,
      last: null,
      refusal: null,
    };
    // Without the shared inbox, each message takes a subscription, of which an account may allow only a few.
    const subscriptions = transport.link?.sharedInbox?.isDenied ? firstWindow : Infinity;
    // While a replicated stream stores a message, it refuses its duplicates instead of acknowledging them.
    const isOneId = args.id !== null && !args.id.includes('{{n}}');
    this.#largestWindow = isOneId ? 1 : Math.min(seriesWindow(args).messages, subscriptions);
    this.#afterStored = args.from;
    this.#resize(0);
  }

  get report(): PublishManyReport {
    const { count, next } = this.#counts;
    return { kind: 'publishMany', left: count + this.args.from - next, ...this.#counts };
  }

  get #unsettled(): number {
    const { sent, stored, notStored, unknown } = this.#counts;
    return sent - stored - notStored - unknown;
  }

  async run(): Promise<AccountQueryError | null> {
    // What a series of rollups removes cannot be counted beforehand.
    if (isRollup(this.args.headers)) return rollupUnconfirmed;
    const refusal = await this.#sendAll();
    await this.#untilAtMost(0);
    this.#counts.next = this.#afterStored;
    return refusal ?? (this.#failures >= maxFailures ? this.#lastFailure : null);
  }

  async #sendAll(): Promise<AccountQueryError | null> {
    const { deps, args, job } = this;
    const counts = this.#counts;
    let admitted: AdmittedPart | undefined;
    const isOver = () => job.signal.aborted || this.#failures >= maxFailures;
    while (counts.sent < counts.count && !isOver()) {
      const startedAt = deps.clock.now();
      // The stream has work left while the next messages are made.
      await this.#untilAtMost(Math.floor(0.75 * this.#window));
      await job.turn?.();
      if (admitted === undefined || counts.sent === admitted.checked.upTo) {
        const further = await this.#admit();
        if (!further.ok) return further.error;
        admitted = further.value;
      }
      if (isOver()) break;
      const isPaced = args.every > 0 || this.#failures > 0;
      const room = Math.min(this.#window - this.#unsettled, maxPerTurn, admitted.checked.upTo - counts.sent);
      const refusal = this.#send(admitted, isPaced ? Math.min(1, room) : room);
      if (refusal !== null) return refusal;
      const rest = Math.max(args.every - (deps.clock.now() - startedAt), this.#failures > 0 ? failurePause : 0);
      if (rest > 0 && counts.sent < counts.count) await job.pause(rest);
    }
    // An acknowledgement that is still on its way would make the series look complete.
    return this.#failures >= maxFailures ? this.#lastFailure : null;
  }

  /** Admits the next messages that are harmless. The stream's state must include those that were sent before. */
  async #admit(): Queried<AdmittedPart> {
    await this.#untilAtMost(0);
    const { stream, every } = this.args;
    const { count, sent } = this.#counts;
    return admitTo(this.deps, { stream }, async (target) => {
      const { config } = target;
      if (!canHarm(target)) return ok({ config, upTo: count });
      // Each subject of a stream with schedules takes a request.
      const most = Math.min(config.allowMsgSchedules ? firstWindow : count, this.#window);
      const next = this.#next(Math.min(count - sent, every > 0 ? Math.ceil(maxCheckAge / every) : most, most));
      const harmless = await countHarmless(
        this.deps,
        target,
        next.map((one) => outgoing(target, one)),
      );
      return harmless.ok ? ok({ config, upTo: sent + harmless.value }) : harmless;
    });
  }

  #next(length: number): readonly Publication[] {
    const { subject, body, headers, id } = this.args;
    const time = new Date(this.deps.clock.now()).toISOString();
    const sameBody = body.includes('{{n}}') ? null : shortLivedBytes(fillTemplate(body, { n: 0, time }));
    return Array.from({ length }, (_, at) => {
      const marks = { n: this.#counts.next + at, time };
      return {
        subject: fillTemplate(subject, marks),
        body: sameBody ?? shortLivedBytes(fillTemplate(body, marks)),
        headers: headers.map(([name, value]) => [name, fillTemplate(value, marks)]),
        id: id === null ? null : fillTemplate(id, marks),
        lastSequence: null,
        lastSubjectSequence: null,
        ttl: null,
      };
    });
  }

  /** Sends the next messages, up to one that must not be sent, and returns why not. */
  #send({ sender, checked: { config } }: AdmittedPart, length: number): AccountQueryError | null {
    const { clock } = this.deps;
    const messages: ClientMessage[] = [];
    let refusal: AccountQueryError | null = null;
    for (const publication of this.#next(length)) {
      const message = messageOf(config, publication);
      const reason = subjectRefusal(config.subjects, publication.subject);
      if (message === null || reason !== null) {
        refusal = message && reason ? { kind: 'notSent', reason } : { kind: 'unsendable' };
        break;
      }
      messages.push(message);
    }
    const first = this.#counts.next;
    this.#counts.sent += messages.length;
    this.#counts.next += messages.length;
    this.job.changed();
    const sentAt = clock.now();
    let hasFailed = false;
    sender.sendEachOnce(this.transport, clock, messages, ackDeadline, (answer, index) => {
      const sent = sentOf(config, answer);
      // An election loses all of them at once, which is one failure.
      if (sent.ok) this.#failures = 0;
      else if (!hasFailed || !isPassing(sent.error)) this.#failures += 1;
      hasFailed ||= !sent.ok;
      this.#settle(sent, first + index, clock.now() - sentAt < promptAck);
    });
    return refusal;
  }

  #settle(sent: Sent, number: number, isPrompt: boolean): void {
    const counts = this.#counts;
    const { notStored } = counts;
    if (sent.ok) {
      const { stream, sequence, duplicate } = sent.value;
      if (duplicate) counts.duplicates += 1;
      counts.stored += 1;
      counts.last = { stream, sequence };
    } else {
      // A server does not say which message it has denied, and may have taken those before it.
      const isUnknown = sent.error.kind === 'outcomeUnknown' || (sent.error.kind === 'denied' && counts.stored > 0);
      counts[isUnknown ? 'unknown' : 'notStored'] += 1;
      if (sent.error.kind === 'refused') counts.refusal = sent.error.description;
      this.#lastFailure = sent.error;
    }
    if (counts.notStored === notStored) this.#afterStored = Math.max(this.#afterStored, number + 1);
    this.#resize(sent.ok ? this.#window + (isPrompt ? 1 : -1) : 0);
    this.job.changed();
    this.#onSettled();
  }

  #resize(wanted: number): void {
    this.#window = Math.min(Math.max(wanted, firstWindow), this.#largestWindow);
  }

  /** Waits until no more than so many messages are on their way. */
  #untilAtMost(most: number): Promise<void> {
    return new Promise((resolve) => {
      this.#onSettled = () => {
        if (this.#unsettled <= most) resolve();
      };
      this.#onSettled();
    });
  }
}
