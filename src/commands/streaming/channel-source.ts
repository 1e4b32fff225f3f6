import type { ChannelMessage, MessageStamp } from '#domain/streaming/move/digest.ts';
import { ownClientPrefix } from '#domain/streaming/move/names.ts';
import type { ChannelReport } from '#domain/streaming/system/channel.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { sourceSilent, twoActive, type Attempt, type SourceContext } from './context.ts';
import { patience, withSubscription, type ChannelReader } from './streaming-client.ts';

/** Messages and bytes on their way at once. This is all that a move holds in memory for a channel. */
const maxWindow = 1024;
const maxWindowBytes = 4 * 1024 * 1024;

/** Nothing is redelivered to a reader: it starts again instead. */
const ackWaitSeconds = 3600;

/** Reads one channel, through subscriptions that leave nothing behind. */
export class ChannelSource {
  #clientId = ownClientPrefix + randomId();
  #averageBytes = 0;
  /** Failed reads in a row. A run of large messages among small ones may be too much for the connection. */
  #failures = 0;

  constructor(
    private readonly context: SourceContext,
    readonly name: string,
  ) {}

  get window(): number {
    const fitting = Math.min(maxWindow, maxWindowBytes / (this.#averageBytes + 1));
    return Math.max(2, Math.floor(fitting / 2 ** this.#failures));
  }

  /** Call before {@link read}: subscribing to a channel that does not exist would create it. */
  async look(): Attempt<ChannelReport> {
    const reports = await this.context.source.readChannel(this.name);
    if (!reports.ok) return err({ kind: 'monitorSilent' });
    const [report, second] = reports.value;
    if (report === undefined) return err({ kind: 'channelGone' });
    if (second !== undefined) return err(twoActive);
    this.#averageBytes = report.bytes / Math.max(1, report.messages);
    return ok(report);
  }

  async read<Value>(
    from: number,
    use: (reader: ChannelReader) => Attempt<Value>,
    window = this.window,
  ): Attempt<Value> {
    const options = { channel: this.name, from, maxInFlight: window, ackWaitSeconds };
    const result = await withSubscription(this.context, this.#clientId, options, use);
    this.#failures = result.ok ? 0 : Math.min(this.#failures + 0.5, 8);
    // Another partition may still be closing the old id. After a failure, the same id clears what was left.
    if (result.ok) this.#clientId = ownClientPrefix + randomId();
    return result;
  }

  /** The first message from `from` on. With one message in flight, none can be lost on the way. */
  firstFrom(from: number): Attempt<MessageStamp> {
    const first = async (reader: ChannelReader): Attempt<MessageStamp> => {
      const batch = await nextBatch(reader);
      if (!batch.ok) return batch;
      const [message] = batch.value;
      return message === undefined ? err(sourceSilent) : ok(message);
    };
    return this.read(from, first, 1);
  }

  /**
   * What has become of a message that was once read from this channel. A channel has no identity, but only appends: if
   * it has `kept` one message, those before it are the same too. `replaced`: it has started over, or was set back.
   */
  async find({ sequence, timestamp }: MessageStamp): Attempt<'kept' | 'removed' | 'replaced'> {
    const channel = await this.look();
    if (!channel.ok) return channel;
    if (channel.value.lastSeq < sequence) return ok('replaced');
    if (channel.value.firstSeq > sequence) return ok('removed');
    const found = await this.firstFrom(sequence);
    if (!found.ok) return found;
    if (found.value.sequence > sequence) return ok('removed');
    return ok(found.value.timestamp === timestamp ? 'kept' : 'replaced');
  }
}

/** At least one message. Handled one by one, each would cost a write to the socket, which is most of the work. */
export async function nextBatch({ messages, maxInFlight }: ChannelReader): Attempt<readonly ChannelMessage[]> {
  const batch = await messages.take(patience, maxInFlight / 4);
  return batch.ok && batch.value.length === 0 ? err(sourceSilent) : batch;
}
