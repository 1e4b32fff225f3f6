import type { Count } from '#domain/base/count.ts';
import { serverMs, type ServerMs } from '#domain/base/time.ts';
import { lenientText } from '#domain/messages/bodies/utf8.ts';
import type { MessageHeaders } from '#domain/messages/reading/messages.ts';
import { numberIn } from '#domain/messages/reading/delivered-message.ts';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import type { StoredMessage } from './stored-message.ts';

/** One reply to a `DIRECT.GET` for a batch: a message, or why there is none. */
export type DirectReply =
  | DirectMessage
  /**
   * The end of a batch. `hasMore`: further messages match.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L5901
   */
  | { readonly kind: 'end'; readonly hasMore: boolean }
  | { readonly kind: 'none' }
  /** From a server before 2.11, which ignores the batch and sends one message. */
  | { readonly kind: 'unbatched' }
  /** Rejected or malformed. */
  | { readonly kind: 'unreadable' };

const [lineFeed, space] = [0x0a, 0x20];
const noBytes = new Uint8Array();
const noHeaders = readHeaderBlock(noBytes);

/**
 * The server puts six lines in place of the empty line that ends the stored headers. So they come last, whatever the
 * publisher wrote, and all before them is as it was stored. They are read from the end and as bytes, because making
 * text of them would take longer than searching the message.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L5899
 */
export function readDirectReply(block: Uint8Array = noBytes, payload: Uint8Array): DirectReply {
  const previous = lineBefore(block, block.length - 2, 'Nats-Last-Sequence:');
  const pending = lineBefore(block, previous, 'Nats-Num-Pending:');
  const message = messageBefore(block, pending, payload);
  if (message !== null) return message;
  const text = lenientText(block);
  if (/\nNats-Time-Stamp: \S+\r\n\r\n$/.test(text)) return { kind: 'unbatched' };
  if (text.startsWith('NATS/1.0 204')) return { kind: 'end', hasMore: /\nNats-Num-Pending: [1-9]/.test(text) };
  return { kind: text.startsWith('NATS/1.0 404') ? 'none' : 'unreadable' };
}

/** The reply to a `DIRECT.GET` without a batch, which lacks the last two of those lines. `null`: it is no message. */
export function readSingleDirectReply(block: Uint8Array = noBytes, payload: Uint8Array): DirectMessage | null {
  return messageBefore(block, block.length - 2, payload);
}

function messageBefore(block: Uint8Array, pending: number, payload: Uint8Array): DirectMessage | null {
  const time = lineBefore(block, pending, 'Nats-Time-Stamp:');
  const sequence = lineBefore(block, time, 'Nats-Sequence:');
  const subject = lineBefore(block, sequence, 'Nats-Subject:');
  const stream = lineBefore(block, subject, 'Nats-Stream:');
  return stream > 0 ? new DirectMessage(block, { stream, subject, sequence, time, pending }, payload) : null;
}

/** Where the line before `end` starts, or 0 if its name has another length. The server's values have no spaces. */
function lineBefore(block: Uint8Array, end: number, name: string): number {
  let at = end - 3;
  while (at > 0 && block[at] !== space) at -= 1;
  const start = at - name.length;
  return start > 0 && block[start - 1] === lineFeed ? start : 0;
}

type LineStarts = Readonly<Record<'stream' | 'subject' | 'sequence' | 'time' | 'pending', number>>;

/** A search reads millions of these, so what it rarely needs is made only on request. Do not copy one by spreading it. */
class DirectMessage implements StoredMessage {
  readonly kind = 'message';
  readonly seq: Count;
  readonly headerBlock = noBytes;
  readonly headers: MessageHeaders = noHeaders;

  constructor(
    private readonly block: Uint8Array,
    private readonly lines: LineStarts,
    readonly body: Uint8Array,
  ) {
    this.seq = numberIn(block, lines.sequence + 'Nats-Sequence: '.length, lines.time - 2);
    // An empty block, which has only its status line, cannot be told from none.
    if (lines.stream === 'NATS/1.0\r\n'.length) return;
    // The line end before the server's lines, twice, gives the block its empty line back.
    this.headerBlock = block.slice(0, lines.stream + 2);
    this.headerBlock.copyWithin(lines.stream, lines.stream - 2);
    this.headers = readHeaderBlock(this.headerBlock);
  }

  get subject(): string {
    return lenientText(this.block, this.lines.subject + 'Nats-Subject: '.length, this.lines.sequence - 2);
  }

  get timeText(): string {
    return lenientText(this.block, this.lines.time + 'Nats-Time-Stamp: '.length, this.lines.pending - 2);
  }

  get time(): ServerMs {
    return serverMs(Date.parse(this.timeText));
  }

  /** Whether the stream with this name, in UTF-8, has responded. */
  isFrom(name: Uint8Array): boolean {
    const start = this.lines.stream + 'Nats-Stream: '.length;
    let same = 0;
    while (same < name.length && this.block[start + same] === name[same]) same += 1;
    return same === name.length && start + same === this.lines.subject - 2;
  }
}
