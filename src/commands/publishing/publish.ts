import { exceedsRemoval } from '#domain/base/removal.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import {
  fillTemplate,
  headerFault,
  maxPublishCount,
  publicationHeaders,
  type Publication,
  type PublishAck,
  type PublishArgs,
  type PublishManyArgs,
  type PublishManyReport,
  type ReceivingStream,
} from '#domain/publishing/publish.ts';
import { storedSubject, subjectRefusal } from '#domain/publishing/publish-subject.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { isRollup } from '#domain/publishing/rollup.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { refusalOf } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subjectOf } from '#transport/account-client.ts';
import type { Transport } from '#transport/transport.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { JobContext, JobStarter } from '#commands/account/jobs.ts';
import { clientFailure, ownConnection } from '#commands/account/own-connection.ts';
import { noteCopies } from '#commands/failures/note-copies.ts';
import { admitTo, type Admitted, type Sender } from '#commands/interlock/interlock.ts';
import { canHarm, countHarmless, type PublishTarget } from './harmless.ts';
import { planRollup } from './rollup.ts';

/** Leaders acknowledge within about 10 ms, or within a second or two after an election (ms). */
const ackDeadline: DurationMs = 5000;
/** What may await acknowledgement at a time. */
const maxUnacknowledged = { messages: 64, bytes: 2 * 1024 * 1024 } as const;
/** After this many consecutive failures, the stream is rejecting messages or is gone. An election ends much sooner. */
const maxFailures = 40;
/** Pause after a failure (ms). Until a leader is elected, publishing fails immediately with no responders. */
const failurePause: DurationMs = 250;

/** Others publish too, so a slow series asks again this often whether the stream has room (ms). */
const maxCheckAge: DurationMs = 1000;

type Sent = Result<PublishAck, AccountQueryError>;

const rollupUnconfirmed = { kind: 'notSent', reason: 'rollupUnconfirmed' } as const;

/** Publishes one message, once. */
export async function publish(deps: PipelineDeps, { stream, publication, rollup, again }: PublishArgs): Promise<Sent> {
  const { subject, headers } = publication;
  const transport = ownConnection(deps, streamPlace(stream).account);
  if (!transport.ok) return transport;
  if (subjectOf(subject) === null) return err({ kind: 'unsendable' });
  const admitted = await admitTo(deps, { stream }, async (target) => {
    const reason = subjectRefusal(target.config.subjects, subject);
    if (reason !== null) return err({ kind: 'notSent', reason });
    const plan = isRollup(headers) ? await planRollup(deps, { stream, subject, headers }) : ok(null);
    if (!plan.ok) return plan;
    if (plan.value && (plan.value.basis !== rollup?.basis || exceedsRemoval(plan.value.messages, rollup)))
      return err(rollupUnconfirmed);
    const harmless =
      plan.value?.subjects === null ? plan : await countHarmless(deps, target, [outgoing(target, publication)]);
    return harmless.ok ? ok({ config: target.config, purged: plan.value?.messages }) : harmless;
  });
  if (!admitted.ok) return admitted;
  const { config, purged } = admitted.value.checked;
  const sent = await send(deps, admitted.value.sender, transport.value, config, publication);
  if (sent.ok && again !== undefined && deps.failures) {
    const copy = {
      of: [again],
      sequence: sent.value.sequence,
      subject: storedSubject(config, subject),
      at: deps.clock.now(),
    };
    await noteCopies(deps, deps.failures(), stream, [copy]);
  }
  return purged !== undefined && sent.ok && !sent.value.duplicate ? ok({ ...sent.value, purged }) : sent;
}

function outgoing({ config }: PublishTarget, publication: Publication) {
  return { ...publication, headers: publicationHeaders(config, publication) };
}

/** Publishes to a subject that is known to be one of the stream's. */
export async function send(
  deps: PipelineDeps,
  sender: Sender,
  transport: Transport,
  stream: ReceivingStream,
  publication: Publication,
): Promise<Sent> {
  const subject = subjectOf(publication.subject);
  const headers = publicationHeaders(stream, publication);
  const isFaulty = publication.headers.some(([name, value]) => headerFault(name, value) !== null);
  if (subject === null || isFaulty || /[\r\n]/.test(publication.id ?? '')) return err({ kind: 'unsendable' });
  const answer = await sender.sendOnce(
    transport,
    deps.clock,
    { subject, body: publication.body, headers },
    ackDeadline,
  );
  if (!answer.ok) return err(clientFailure(answer.error));
  const ack = pubAckReply.read(answer.value);
  // Another stream or subscriber on the subject may have replied. That is not an acknowledgement.
  if (ack.ok) return ack.value.stream === stream.name ? ok(ack.value) : err({ kind: 'outcomeUnknown' });
  return err(ack.error.kind === 'refused' ? refusalOf(ack.error) : { kind: 'outcomeUnknown' });
}

/** What a series has on its way at one time: at least one message. */
export function seriesWindow({ body, headers, count }: PublishManyArgs): {
  readonly messages: number;
  readonly bytes: number;
} {
  const sample = fillTemplate(body + headers.join(), { n: maxPublishCount, time: new Date(0).toISOString() });
  const size = new TextEncoder().encode(sample).length;
  const messages = Math.max(1, Math.min(count, maxUnacknowledged.messages, Math.floor(maxUnacknowledged.bytes / size)));
  return { messages, bytes: messages * size };
}

/** Publishes a series of messages, each once. */
export function publishMany(deps: PipelineDeps, args: PublishManyArgs): Result<JobStarter, AccountQueryError> {
  const transport = ownConnection(deps, streamPlace(args.stream).account);
  if (!transport.ok) return transport;
  return ok(({ signal, changed, pause, turn }) => {
    const series = new PublishSeries(args, changed, turn);
    return {
      report: () => ({ report: series.report }),
      run: async () => {
        // What a series of rollups removes cannot be counted beforehand.
        if (isRollup(args.headers)) return rollupUnconfirmed;
        if (subjectOf(series.publication(args.from, deps.clock.now()).subject) === null) return { kind: 'unsendable' };
        return series.run(deps, transport.value, pause, signal);
      },
      link: transport.value,
    };
  });
}

type Counts = { -readonly [Key in Exclude<keyof PublishManyReport, 'kind'>]: PublishManyReport[Key] };

/** `upTo`: the index of the first message that is not admitted yet. */
type AdmittedPart = Admitted<{ readonly config: StreamConfig; readonly upTo: number }>;

class PublishSeries {
  readonly #counts: Counts;
  #failures = 0;
  #lastFailure: AccountQueryError | null = null;
  readonly #waiting = new Set<Promise<void>>();

  constructor(
    private readonly args: PublishManyArgs,
    private readonly changed: () => void,
    private readonly turn: JobContext['turn'],
  ) {
    const count = Math.min(args.count, maxPublishCount);
    this.#counts = {
      count,
      next: args.from,
      sent: 0,
      stored: 0,
      duplicates: 0,
      notStored: 0,
      unknown: 0,
      last: null,
      refusal: null,
    };
  }

  get report(): PublishManyReport {
    return { kind: 'publishMany', ...this.#counts };
  }

  async run(
    deps: PipelineDeps,
    transport: Transport,
    pause: (ms: DurationMs) => Promise<void>,
    signal: AbortSignal,
  ): Promise<AccountQueryError | null> {
    const { from, every } = this.args;
    const atOnce = seriesWindow(this.args).messages;
    const now = () => deps.clock.now();
    let admitted: AdmittedPart | undefined;
    const isOver = () => signal.aborted || this.#failures >= maxFailures;
    for (let index = 0; index < this.#counts.count && !isOver(); index += 1) {
      const startedAt = now();
      while (this.#waiting.size >= atOnce) await Promise.race(this.#waiting);
      if (this.turn && index % atOnce === 0) await this.turn();
      if (admitted === undefined || index === admitted.checked.upTo) {
        const further = await this.#admit(deps, index, atOnce);
        if (!further.ok) return further.error;
        admitted = further.value;
      }
      const { config } = admitted.checked;
      if (isOver()) break;
      const publication = this.publication(from + index, now());
      const reason = subjectRefusal(config.subjects, publication.subject);
      if (reason !== null) {
        await Promise.all(this.#waiting);
        return { kind: 'notSent', reason };
      }
      this.#send(send(deps, admitted.sender, transport, config, publication));
      this.#counts.next = from + index + 1;
      const rest = Math.max(every - (now() - startedAt), this.#failures > 0 ? failurePause : 0);
      if (rest > 0 && index + 1 < this.#counts.count) await pause(rest);
    }
    await Promise.all(this.#waiting);
    return this.#failures >= maxFailures ? this.#lastFailure : null;
  }

  /** Admits the messages from `index` on that are harmless. The stream's state must include those that were sent before. */
  async #admit(deps: PipelineDeps, index: number, atOnce: number): Queried<AdmittedPart> {
    await Promise.all(this.#waiting);
    const { stream, from, every } = this.args;
    return admitTo(deps, { stream }, async (target) => {
      const { config } = target;
      if (!canHarm(target)) return ok({ config, upTo: this.#counts.count });
      const length = Math.min(this.#counts.count - index, atOnce, Math.ceil(maxCheckAge / Math.max(every, 1)));
      const next = Array.from({ length }, (_, at) =>
        outgoing(target, this.publication(from + index + at, deps.clock.now())),
      );
      const harmless = await countHarmless(deps, target, next);
      return harmless.ok ? ok({ config, upTo: index + harmless.value }) : harmless;
    });
  }

  publication(n: number, now: number): Publication {
    const { subject, body, headers, id } = this.args;
    const marks = { n, time: new Date(now).toISOString() };
    const fill = (text: string) => fillTemplate(text, marks);
    return {
      subject: fill(subject),
      body: new TextEncoder().encode(fill(body)),
      headers: headers.map(([name, value]) => [name, fill(value)]),
      id: id === null ? null : fill(id),
      lastSequence: null,
      lastSubjectSequence: null,
      ttl: null,
    };
  }

  #send(answer: Promise<Sent>): void {
    this.#count('sent');
    const waiting = answer.then((sent) => {
      this.#waiting.delete(waiting);
      this.#settle(sent);
    });
    this.#waiting.add(waiting);
  }

  #settle(sent: Sent): void {
    if (sent.ok) {
      this.#failures = 0;
      const { stream, sequence, duplicate } = sent.value;
      if (duplicate) this.#counts.duplicates += 1;
      this.#count('stored');
      this.#counts.last = { stream, sequence };
      return;
    }
    this.#failures += 1;
    this.#lastFailure = sent.error;
    this.#count(sent.error.kind === 'outcomeUnknown' ? 'unknown' : 'notStored');
    if (sent.error.kind === 'refused') this.#counts.refusal = sent.error.description;
  }

  #count(what: 'sent' | 'stored' | 'notStored' | 'unknown'): void {
    this.#counts[what] += 1;
    this.changed();
  }
}
