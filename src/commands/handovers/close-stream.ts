import type { JsonObject } from '#domain/config/schema/write.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { closedSettings, takesWrites, textsIn } from '#domain/handovers/settings.ts';
import { isRefusal, refusalOf } from '#collect/jetstream/errors.ts';
import { waitUntil } from '#lib/waiting.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { HandoverStream } from './handover-stream.ts';
import { stopStep } from './step-error.ts';
import type { HandoverContext } from './step.ts';

/** Where the leader cannot be asked what is on its way, the last sequence must stand still for this long (ms). */
const quietTime = 500;

/** Stops a stream from taking or mirroring messages. Resolves once it has stored those that were on their way. */
export async function closeStream(stream: HandoverStream, seen: SeenStream, token: string): Promise<SeenStream> {
  const wasClosed = isClosed(textsIn(seen.settings['subjects']));
  const closed = wasClosed ? seen.settings : closedSettings(seen.settings, token);
  if (!wasClosed) await stream.update(closed);
  const accepted = await lastAccepted(stream, closed);
  if (accepted !== null)
    return (await stream.until(({ lastSeq }) => lastSeq >= accepted)) ?? stopStep('replicasBehind');
  let before = -1;
  const look = async () => {
    const now = await stream.look();
    const isQuiet = now.lastSeq === before;
    before = now.lastSeq;
    return isQuiet ? now : null;
  };
  const quiet = await waitUntil({ ...stream.wait, pause: quietTime }, look, Boolean);
  stream.checkAborted();
  return quiet ?? stopStep('writtenAgain');
}

/** The stream that gives, unless it has been opened or written to since it was closed. */
export async function stillClosed({ from, record }: HandoverContext): Promise<SeenStream> {
  const original = await from.look();
  return takesWrites(original.settings) || original.lastSeq !== record.lastSeq ? stopStep('writtenAgain') : original;
}

/**
 * Publishes a message whose condition no stream can meet. It queues behind those of applications, so its refusal names
 * the last sequence that the leader has given out. `null`: no such refusal came.
 */
async function lastAccepted({ site, place, wait }: HandoverStream, closed: JsonObject): Promise<number | null> {
  if (closed['no_ack'] === true) return null;
  const [subject = ''] = textsIn(closed['subjects']);
  const headers = [['Nats-Expected-Last-Sequence', String(Number.MAX_SAFE_INTEGER)] as const];
  const look = async () => {
    const answer = await site.publish(place.account, { subject, headers, body: new Uint8Array() }, 2000);
    if (!answer.ok) return answer.error.kind === 'nobodyListens' ? undefined : null;
    const reply = pubAckReply.read(answer.value);
    const refusal = reply.ok ? null : refusalOf(reply.error);
    const isNamed = refusal?.kind === 'refused' && isRefusal(refusal, 'wrongLastSequence');
    return isNamed ? Number(/\d+$/.exec(refusal.description)?.[0] ?? 0) : undefined;
  };
  // The new subject may not have reached the server that Conclave is connected to.
  return (await waitUntil({ ...wait, timeout: 250, pause: 20 }, look, (seen) => seen !== undefined)) ?? null;
}
