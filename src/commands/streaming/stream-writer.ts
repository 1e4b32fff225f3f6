import type { ChannelMessage } from '#domain/streaming/move/digest.ts';
import type { MoveError } from '#domain/streaming/move/move.ts';
import { copySubject, gapSubject, timestampHeader } from '#domain/streaming/move/names.ts';
import { failureOf, refusalOf } from '#collect/jetstream/errors.ts';
import { err, ok } from '#lib/result.ts';
import { subject, tokens, type Subject } from '#transport/subject.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import { targetSilent, type Attempt, type MoveContext } from './context.ts';
import { Mailbox } from './mailbox.ts';
import { patience } from './streaming-client.ts';
import { targetTrouble, type ChannelStream } from './target-stream.ts';

export interface StreamWriter {
  /** Of consecutive sequences. */
  readonly write: (messages: readonly ChannelMessage[]) => void;
  readonly writePlaceholders: (from: number, to: number) => void;
  /** Resolves once everything that was written is stored. */
  readonly flush: () => Attempt;
}

export interface WriterListener {
  /** Everything up to this sequence. */
  readonly stored: (sequence: number) => void;
  readonly failed: (trouble: MoveError) => void;
}

interface Outgoing {
  readonly sequence: number;
  readonly body: Uint8Array;
  readonly headers: readonly (readonly [string, string])[];
}

const expectedHeader = 'Nats-Expected-Last-Sequence';

const copyOf = ({ sequence, body, timestamp }: ChannelMessage): Outgoing => ({
  sequence,
  body,
  headers: [[timestampHeader, String(timestamp)]],
});
const placeholder = (sequence: number): Outgoing => ({ sequence, body: new Uint8Array(), headers: [] });

/**
 * Every message names the sequence before its own, so the stream refuses whatever follows a lost one, and anything that
 * it has already. The acknowledgement of a batch's last message thus vouches for all. A writer's first message asks for
 * one too: if a refusal has ended the previous writer, that one gets the reason.
 */
export async function withWriter<Value>(
  { deps }: MoveContext,
  stream: ChannelStream,
  listener: WriterListener,
  use: (writer: StreamWriter) => Attempt<Value>,
): Attempt<Value> {
  const connected = await stream.connection();
  if (!connected.ok) return connected;
  const { sender, transport } = connected.value;
  const state = { written: 0, stored: 0 };
  const drained = new Mailbox<null>(deps.clock);
  const fail = (trouble: MoveError) => {
    drained.fail(trouble);
    listener.failed(trouble);
  };
  const opened = sender.openPipe(transport, {
    failed: (error) => fail(targetTrouble(failureOf(error))),
    message: (payload) => {
      const ack = pubAckReply.read(payload);
      if (ack.ok) {
        state.stored = Number(ack.value.sequence);
        listener.stored(state.stored);
        drained.put(null);
      } else fail(targetTrouble(refusalOf(ack.error)));
    },
  });
  if (!opened.ok) return err(targetSilent);
  const pipe = opened.value;
  const [copies, gaps] = [subject(...tokens(copySubject(stream.name))), subject(...tokens(gapSubject(stream.name)))];
  const send = (to: Subject, records: readonly Outgoing[]) => {
    for (const [at, { sequence, body, headers }] of records.entries()) {
      const message = { subject: to, body, headers: [[expectedHeader, String(sequence - 1)] as const, ...headers] };
      if (state.written === 0 || at === records.length - 1) pipe.request(message);
      else pipe.publish(message);
      state.written = sequence;
    }
  };
  try {
    return await use({
      write: (messages) => send(copies, messages.map(copyOf)),
      writePlaceholders: (from, to) =>
        send(
          gaps,
          Array.from({ length: to - from + 1 }, (_, at) => placeholder(from + at)),
        ),
      flush: async () => {
        while (state.stored < state.written) {
          const acks = await drained.take(patience);
          if (!acks.ok) return acks;
          if (acks.value.length === 0) return err(targetSilent);
        }
        return ok(null);
      },
    });
  } finally {
    pipe.close();
  }
}
