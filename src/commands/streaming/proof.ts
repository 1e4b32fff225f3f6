import { parseAckSubject } from '#domain/account/consume.ts';
import { MessageDigest } from '#domain/streaming/move/digest.ts';
import { timestampIn } from '#domain/streaming/move/names.ts';
import { lowestLimit } from '#domain/streaming/move/target.ts';
import { err, ok } from '#lib/result.ts';
import { nextBatch } from './channel-source.ts';
import { targetSilent, type Attempt } from './context.ts';
import type { CopyEnds } from './copy-range.ts';
import { withTemporaryConsumer } from './temporary-consumer.ts';

/** The sequences from `firstSeq` to `lastSeq` were read from the channel and from the stream, and are the same. */
export interface RangeProof {
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly ofChannel: MessageDigest;
  readonly ofStream: MessageDigest;
}

export function emptyProof(firstSeq: number): RangeProof {
  return { firstSeq, lastSeq: firstSeq - 1, ofChannel: new MessageDigest(), ofStream: new MessageDigest() };
}

/**
 * Extends a proof to `to`. What was compared earlier counts only if the channel still has the last message of it
 * afterwards. Otherwise the result is an empty proof, from which the comparison starts again.
 */
export async function extendProof(ends: CopyEnds, proof: RangeProof, to: number): Attempt<RangeProof> {
  const channel = await ends.source.look();
  if (!channel.ok) return channel;
  const { firstSeq } = channel.value;
  const { last } = proof.ofChannel;
  const empty = emptyProof(Math.max(1, Math.min(firstSeq, to + 1)));
  if (last === null || last.sequence < firstSeq) return compare(ends, empty, to);
  const extended = await compare(ends, proof, to);
  if (!extended.ok || extended.value.firstSeq > last.sequence) return extended;
  const found = await ends.source.find(last);
  if (!found.ok) return found;
  return found.value === 'kept' ? extended : ok(empty);
}

/** Starts anew wherever the channel's limits have removed what it had not reached. */
async function compare(ends: CopyEnds, begun: RangeProof, to: number): Attempt<RangeProof> {
  if (begun.lastSeq >= to) return ok(begun);
  const read = await digestChannel(ends, begun, to);
  if (!read.ok) return read;
  const { base, ofChannel } = read.value;
  const ofStream = base.ofStream.copy();
  const readBack = base.lastSeq < to ? await digestStream(ends, ofStream, base.lastSeq + 1, to) : ok(null);
  if (!readBack.ok) return readBack;
  return ofChannel.hex === ofStream.hex ? ok({ ...base, lastSeq: to, ofChannel, ofStream }) : err({ kind: 'differs' });
}

/** `base`: the proof that `ofChannel` extends. */
function digestChannel(
  { source }: CopyEnds,
  proof: RangeProof,
  to: number,
): Attempt<{ readonly base: RangeProof; readonly ofChannel: MessageDigest }> {
  return source.read(proof.lastSeq + 1, async (reader) => {
    let [base, ofChannel, next] = [proof, proof.ofChannel.copy(), proof.lastSeq + 1];
    while (next <= to) {
      const batch = await nextBatch(reader);
      if (!batch.ok) return batch;
      for (const message of batch.value) {
        const { sequence } = message;
        if (sequence < next || next > to) continue;
        const channel = sequence > next ? await source.look() : null;
        if (channel?.ok === false) return channel;
        if (channel && channel.value.firstSeq >= sequence)
          [base, ofChannel] = [emptyProof(Math.min(sequence, to + 1)), new MessageDigest()];
        if (sequence <= to) ofChannel.add(message);
        reader.acknowledge(sequence);
        next = sequence + 1;
      }
    }
    return ok({ base, ofChannel });
  });
}

function digestStream(ends: CopyEnds, digest: MessageDigest, from: number, to: number): Attempt {
  const settings = { deliver_policy: 'by_start_sequence', opt_start_seq: from, ack_policy: 'none' };
  return withTemporaryConsumer(ends, settings, async (name) => {
    const info = await ends.stream.consumerInfo(name);
    if (!info.ok || info.value === null) return err(targetSilent);
    const { facts, config } = info.value;
    const maxBatch = lowestLimit(ends.source.window, config.maxRequestBatch);
    return pullInto(ends, name, digest, { from, to, maxBatch, pending: Number(facts.pending) });
  });
}

async function pullInto(
  { source, stream }: CopyEnds,
  consumer: string,
  digest: MessageDigest,
  range: { readonly from: number; readonly to: number; readonly maxBatch: number; readonly pending: number },
): Attempt {
  const { to, maxBatch } = range;
  for (let [next, deliveries, pending] = [range.from, 0, range.pending]; next <= to && pending > 0;) {
    const batch = await stream.pull(consumer, Math.min(maxBatch, to - next + 1, pending));
    if (!batch.ok) return batch;
    for (const { subject, reply, headers, body } of batch.value) {
      const facts = parseAckSubject(reply);
      deliveries += 1;
      if (facts?.delivery !== deliveries) return err(targetSilent);
      const sequence = Number(facts.sequence);
      if (sequence <= to && subject === source.name)
        digest.add({ sequence, body, timestamp: timestampIn(headers ?? []) });
      [next, pending] = [sequence + 1, Number(facts.pending)];
    }
  }
  return ok(null);
}
