import type { ChannelMessage } from '#domain/streaming/move/digest.ts';
import { gapSubject } from '#domain/streaming/move/names.ts';
import { ok } from '#lib/result.ts';
import { nextBatch, type ChannelSource } from './channel-source.ts';
import type { Attempt, MoveContext } from './context.ts';
import { withWriter, type StreamWriter } from './stream-writer.ts';
import type { ChannelReader } from './streaming-client.ts';
import type { ChannelStream } from './target-stream.ts';

/** A channel and its stream. */
export interface CopyEnds {
  readonly context: MoveContext;
  readonly source: ChannelSource;
  readonly stream: ChannelStream;
  /** The fewest that a consumer of the stream may have. */
  readonly minReplicas: number;
}

/** Updated as the copy goes. */
export interface CopyCounts {
  /** The stream's last sequence. */
  through: number;
  copied: number;
  expired: number;
  gaps: number;
}

/** Copies what follows `counts.through`, up to `to` or to the end of the next gap. */
export async function copyRange(ends: CopyEnds, counts: CopyCounts, to: number): Attempt {
  const read = await ends.source.read(counts.through + 1, (reader) => {
    const stored = (sequence: number) => {
      counts.copied += sequence - counts.through;
      while (counts.through < sequence) reader.acknowledge((counts.through += 1));
    };
    const listener = { stored, failed: reader.messages.fail.bind(reader.messages) };
    return withWriter(ends.context, ends.stream, listener, (writer) => relay(ends, counts, to, reader, writer));
  });
  if (!read.ok) return read;
  return read.value === 'jumped' ? bridgeGap(ends, counts, to) : ok(null);
}

/** `jumped`: messages are missing that have not expired. They were lost on the way, or the channel has a gap. */
async function relay(
  ends: CopyEnds,
  counts: CopyCounts,
  to: number,
  reader: ChannelReader,
  writer: StreamWriter,
): Attempt<'done' | 'jumped'> {
  let next = counts.through + 1;
  while (next <= to) {
    const batch = await nextBatch(reader);
    if (!batch.ok) {
      // A channel also falls silent when the stream does not store what is in flight.
      const flushed = await writer.flush();
      return flushed.ok ? batch : flushed;
    }
    const run: ChannelMessage[] = [];
    for (const message of batch.value) {
      // A standby that takes over sends again what was not acknowledged.
      if (message.sequence < next || next > to) continue;
      if (message.sequence > next) {
        writer.write(run.splice(0));
        const flushed = await writer.flush();
        const channel = flushed.ok ? await ends.source.look() : flushed;
        if (!channel.ok) return channel;
        if (channel.value.firstSeq < message.sequence) return ok('jumped');
        const trimmed = await trim(ends.stream, counts, message.sequence);
        if (!trimmed.ok) return trimmed;
      }
      run.push(message);
      next = message.sequence + 1;
    }
    writer.write(run);
  }
  const flushed = await writer.flush();
  return flushed.ok ? ok('done') : flushed;
}

/**
 * Removes what the channel has removed, which is all before `firstSeq`. A purge beyond a stream's end also makes it
 * continue at that sequence.
 */
export async function trim(stream: ChannelStream, counts: CopyCounts, firstSeq: number): Attempt {
  const purged = await stream.purge({ seq: firstSeq });
  if (!purged.ok) return purged;
  counts.expired += Math.max(0, firstSeq - 1 - counts.through);
  counts.through = Math.max(counts.through, firstSeq - 1);
  return ok(null);
}

/** A stream cannot skip sequences between messages, so placeholders use them up. */
async function bridgeGap({ context, source, stream }: CopyEnds, counts: CopyCounts, to: number): Attempt {
  const next = await source.firstFrom(counts.through + 1);
  if (!next.ok) return next;
  const channel = await source.look();
  if (!channel.ok) return channel;
  const end = Math.min(next.value.sequence - 1, to);
  if (end <= counts.through || channel.value.firstSeq > counts.through + 1) return ok(null);
  const stored = (sequence: number) => {
    counts.gaps += sequence - counts.through;
    counts.through = sequence;
  };
  const written = await withWriter(context, stream, { stored, failed: () => undefined }, async (writer) => {
    while (counts.through < end) {
      writer.writePlaceholders(counts.through + 1, Math.min(end, counts.through + source.window));
      const flushed = await writer.flush();
      if (!flushed.ok) return flushed;
    }
    return ok(null);
  });
  return written.ok ? purgePlaceholders(stream) : written;
}

export async function purgePlaceholders(stream: ChannelStream): Attempt {
  const purged = await stream.purge({ filter: gapSubject(stream.name) });
  return purged.ok ? ok(null) : purged;
}
