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
} from '../../domain/publishing/publish';
import { subjectRefusal } from '../../domain/publishing/publish-subject';
import type { AccountQueryFailure } from '../../domain/account/queries';
import { isRollup } from '../../domain/publishing/rollup';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import { sendOnce, subjectOf } from '../../transport/account-client';
import type { Transport } from '../../transport/transport';
import { pubAckReply } from '../../wire/ops/pub-ack';
import { streamDetailReply } from '../../wire/ops/stream-detail';
import type { PipelineDeps } from '../deps';
import { refusalOf, requestStreamInfo, type Queried } from '../account/api-request';
import type { JobContext, JobStarter } from '../account/jobs';
import { clientFailure, ownConnection } from '../account/own-connection';
import { planRollup } from './rollup';

/** Leaders acknowledge within about 10 ms, or within a second or two after an election (ms). */
const ackDeadline: DurationMs = 5000;
/** What may await acknowledgement at a time. */
const maxUnacknowledged = { messages: 64, bytes: 2 * 1024 * 1024 } as const;
/** After this many consecutive failures, the stream is rejecting messages or is gone. An election ends much sooner. */
const maxFailures = 40;
/** Pause after a failure (ms). Until a leader is elected, publishing fails immediately with no responders. */
const failurePause: DurationMs = 250;

type Sent = Result<PublishAck, AccountQueryFailure>;

const rollupUnconfirmed = { kind: 'notSent', reason: 'rollupUnconfirmed' } as const;

/** Publishes one message, once. */
export async function publish(deps: PipelineDeps, { stream, publication, rollupBasis }: PublishArgs): Promise<Sent> {
  const { account, name } = streamPlace(stream);
  const { subject, headers } = publication;
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  const subjects = await subjectsAllowing(deps, stream, subject);
  if (!subjects.ok) return subjects;
  if (!isRollup(headers)) return send(deps, transport.value, name, publication);
  const plan = await planRollup(deps, { stream, subject, headers });
  if (!plan.ok) return plan;
  if (plan.value.basis !== rollupBasis) return err(rollupUnconfirmed);
  const sent = await send(deps, transport.value, name, publication);
  return sent.ok && !sent.value.duplicate ? ok({ ...sent.value, purged: plan.value.messages }) : sent;
}

/** The stream's subjects, if they allow this one. The model may not know it yet, so the leader is asked before a refusal. */
async function subjectsAllowing(deps: PipelineDeps, stream: StreamKey, subject: string): Queried<readonly string[]> {
  if (subjectOf(subject) === null) return err({ kind: 'unsendable' });
  let subjects = deps.model()?.streams.get(stream)?.config?.subjects ?? [];
  if (subjectRefusal(subjects, subject) === 'foreignSubject') {
    const place = streamPlace(stream);
    const info = await requestStreamInfo(deps, place, streamDetailReply);
    if (!info.ok) return info;
    subjects = info.value.config.subjects;
  }
  const reason = subjectRefusal(subjects, subject);
  return reason === null ? ok(subjects) : err({ kind: 'notSent', reason });
}

/** Publishes to a subject that is known to be one of the stream's. */
export async function send(
  deps: PipelineDeps,
  transport: Transport,
  stream: string,
  publication: Publication,
): Promise<Sent> {
  const subject = subjectOf(publication.subject);
  const headers = publicationHeaders(stream, publication);
  const isFaulty = publication.headers.some(([name, value]) => headerFault(name, value) !== null);
  if (subject === null || isFaulty || /[\r\n]/.test(publication.id ?? '')) return err({ kind: 'unsendable' });
  const answer = await sendOnce(transport, deps.clock, { subject, body: publication.body, headers }, ackDeadline);
  if (!answer.ok) return err(clientFailure(answer.error));
  const ack = pubAckReply.read(answer.value);
  if (ack.ok) return ok(ack.value);
  // Another subscriber on the subject may have replied. That is not an acknowledgement.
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
export function publishMany(deps: PipelineDeps, args: PublishManyArgs): Result<JobStarter, AccountQueryFailure> {
  const { account, name } = streamPlace(args.stream);
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  return ok(({ signal, changed, pause, turn }) => {
    const series = new PublishSeries(args, changed, turn);
    return {
      report: () => ({ report: series.report }),
      run: async () => {
        // What a series of rollups removes cannot be counted beforehand.
        if (isRollup(args.headers)) return rollupUnconfirmed;
        const subjects = await subjectsAllowing(
          deps,
          args.stream,
          series.publication(args.from, deps.clock.now()).subject,
        );
        if (!subjects.ok) return subjects.error;
        return series.run(
          subjects.value,
          (publication) => send(deps, transport.value, name, publication),
          () => deps.clock.now(),
          pause,
          signal,
        );
      },
      link: transport.value,
    };
  });
}

type Counts = { -readonly [Key in Exclude<keyof PublishManyReport, 'kind'>]: PublishManyReport[Key] };

class PublishSeries {
  readonly #counts: Counts;
  #failures = 0;
  #lastFailure: AccountQueryFailure | null = null;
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
    subjects: readonly string[],
    send: (publication: Publication) => Promise<Sent>,
    now: () => number,
    pause: (ms: DurationMs) => Promise<void>,
    signal: AbortSignal,
  ): Promise<AccountQueryFailure | null> {
    const { from, every } = this.args;
    const atOnce = seriesWindow(this.args).messages;
    const isOver = () => signal.aborted || this.#failures >= maxFailures;
    for (let index = 0; index < this.#counts.count && !isOver(); index += 1) {
      const startedAt = now();
      while (this.#waiting.size >= atOnce) await Promise.race(this.#waiting);
      if (this.turn && index % atOnce === 0) await this.turn();
      if (isOver()) break;
      const publication = this.publication(from + index, now());
      const reason = subjectRefusal(subjects, publication.subject);
      if (reason !== null) {
        await Promise.all(this.#waiting);
        return { kind: 'notSent', reason };
      }
      this.#send(send(publication));
      this.#counts.next = from + index + 1;
      const rest = Math.max(every - (now() - startedAt), this.#failures > 0 ? failurePause : 0);
      if (rest > 0 && index + 1 < this.#counts.count) await pause(rest);
    }
    await Promise.all(this.#waiting);
    return this.#failures >= maxFailures ? this.#lastFailure : null;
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
