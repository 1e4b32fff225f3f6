import { exceedsRemoval } from '#domain/base/removal.ts';
import {
  headerFault,
  publicationHeaders,
  type Publication,
  type PublishAck,
  type PublishArgs,
  type ReceivingStream,
} from '#domain/publishing/publish.ts';
import { storedSubject, subjectRefusal } from '#domain/publishing/publish-subject.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { isRollup } from '#domain/publishing/rollup.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { refusalOf } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subjectOf, type ClientMessage } from '#transport/account-client.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { clientFailure, ownConnection } from '#commands/account/own-connection.ts';
import { noteCopies } from '#commands/failures/note-copies.ts';
import { admitTo, type Sender } from '#commands/interlock/interlock.ts';
import { countHarmless, type PublishTarget } from './harmless.ts';
import { planRollup } from './rollup.ts';

/** Leaders acknowledge within about 10 ms, or within a second or two after an election (ms). */
export const ackDeadline: DurationMs = 5000;

export type Sent = Result<PublishAck, AccountQueryError>;

export const rollupUnconfirmed = { kind: 'notSent', reason: 'rollupUnconfirmed' } as const;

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

export function outgoing({ config }: PublishTarget, publication: Publication) {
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
  const message = messageOf(stream, publication);
  if (message === null) return err({ kind: 'unsendable' });
  return sentOf(stream, await sender.sendOnce(transport, deps.clock, message, ackDeadline));
}

/** `null`: it cannot be sent. */
export function messageOf(stream: ReceivingStream, publication: Publication): ClientMessage | null {
  const subject = subjectOf(publication.subject);
  const isFaulty = publication.headers.some(([name, value]) => headerFault(name, value) !== null);
  if (subject === null || isFaulty || /[\r\n]/.test(publication.id ?? '')) return null;
  return { subject, body: publication.body, headers: publicationHeaders(stream, publication) };
}

export function sentOf(stream: ReceivingStream, answer: Result<Uint8Array, TransportError>): Sent {
  if (!answer.ok) return err(clientFailure(answer.error));
  const ack = pubAckReply.read(answer.value);
  // Another stream or subscriber on the subject may have replied. That is not an acknowledgement.
  if (ack.ok) return ack.value.stream === stream.name ? ok(ack.value) : err({ kind: 'outcomeUnknown' });
  return err(ack.error.kind === 'refused' ? refusalOf(ack.error) : { kind: 'outcomeUnknown' });
}
