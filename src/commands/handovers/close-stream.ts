import type { JsonObject } from '#domain/config/schema/write.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { closedSettings, takesWrites, textsIn } from '#domain/handovers/settings.ts';
import { err } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import { isRefusal, refusalOf } from '#commands/account/api-request.ts';
import type { HandoverAttempt, SiteStream } from './site-stream.ts';
import type { HandoverContext } from './step.ts';

/** Where the leader cannot be asked what is on its way, the last sequence must stand still for this long (ms). */
const quietTime = 500;

/** Stops a stream from taking or mirroring messages. Resolves once it has stored those that were on their way. */
export async function closeStream(stream: SiteStream, seen: SeenStream, token: string): HandoverAttempt<SeenStream> {
  const wasClosed = isClosed(textsIn(seen.settings['subjects']));
  const closed = wasClosed ? seen.settings : closedSettings(seen.settings, token);
  const updated = wasClosed ? null : await stream.update(closed);
  if (updated?.ok === false) return updated;
  const accepted = await lastAccepted(stream, closed);
  if (accepted !== null) return stream.until(({ lastSeq }) => lastSeq >= accepted, { kind: 'replicasBehind' });
  for (let before = -1; ;) {
    const now = await stream.look();
    if (!now.ok || now.value.lastSeq === before) return now;
    before = now.value.lastSeq;
    await sleep(stream.patience.clock, quietTime);
  }
}

/** The stream that gives, unless it has been opened or written to since it was closed. */
export async function stillClosed({ from, record }: HandoverContext): HandoverAttempt<SeenStream> {
  const original = await from.look();
  if (!original.ok) return original;
  const { settings, lastSeq } = original.value;
  return takesWrites(settings) || lastSeq !== record.lastSeq ? err({ kind: 'writtenAgain' }) : original;
}

/**
 * Publishes a message whose condition no stream can meet. It queues behind those of applications, so its refusal names
 * the last sequence that the leader has given out. `null`: no such refusal came.
 */
async function lastAccepted({ site, place, patience }: SiteStream, closed: JsonObject): Promise<number | null> {
  const [subject = ''] = textsIn(closed['subjects']);
  const headers = [['Nats-Expected-Last-Sequence', String(Number.MAX_SAFE_INTEGER)] as const];
  for (let tries = 0; tries < 10 && closed['no_ack'] !== true; tries += 1) {
    const answer = await site.publish(place.account, { subject, headers, body: new Uint8Array() }, 2000);
    if (!answer.ok && answer.error.kind !== 'nobodyListens') return null;
    const reply = answer.ok ? pubAckReply.read(answer.value) : null;
    const refusal = reply?.ok === false ? refusalOf(reply.error) : null;
    if (refusal?.kind === 'refused' && isRefusal(refusal, 'wrongLastSequence'))
      return Number(/\d+$/.exec(refusal.description)?.[0] ?? 0);
    // The new subject may not have reached the server that Conclave is connected to.
    await sleep(patience.clock, 20);
  }
  return null;
}
