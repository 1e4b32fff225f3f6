import { count, type Count } from '#domain/base/count.ts';
import { serverMs, type ServerMs } from '#domain/base/time.ts';
import { lenientText } from '#domain/messages/bodies/utf8.ts';
import { readHeaderBlock } from './header-block.ts';
import type { MessageHeaders, StreamMessage } from './messages.ts';

/** A message from a consumer, none of it decoded. */
export interface Delivery {
  readonly subject: Uint8Array;
  /** The ack subject. */
  readonly reply: Uint8Array;
  readonly headerBlock: Uint8Array;
  readonly body: Uint8Array;
}

const [dot, zero, atSign] = [0x2e, 0x30, 0x40];

/**
 * Reads the deliveries of one consumer. It stops at the first that does not have the expected number, because a delivery
 * that was lost on its way would look like a deleted message.
 */
export function readDeliveries(deliveries: readonly Delivery[], firstNumber: number): readonly DeliveredMessage[] {
  const ack = lenientText(deliveries[0]?.reply ?? new Uint8Array());
  // `$JS.ACK`, optionally a domain and an account, the stream and the consumer, and 1 for the first attempt.
  const [prefix] =
    /^\$JS\.ACK(?:(?:\.[^.]*){2}\.1\.(?=(?:\d+\.){3}\d+(?:@|$))|(?:\.[^.]*){4}\.1\.(?=(?:\d+\.){3}\d))/.exec(ack) ?? [];
  if (prefix === undefined) return [];
  const start = new TextEncoder().encode(prefix).length;
  const messages: DeliveredMessage[] = [];
  for (const delivery of deliveries) {
    const { reply } = delivery;
    const afterSeq = reply.indexOf(dot, start);
    const afterNumber = reply.indexOf(dot, afterSeq + 1);
    if (numberIn(reply, afterSeq + 1, afterNumber) !== firstNumber + messages.length) break;
    messages.push(new DeliveredMessage(delivery, numberIn(reply, start, afterSeq), afterNumber + 1));
  }
  return messages;
}

/** Reads decimal digits. Making text of them first would take longer than searching a message. */
export function numberIn(bytes: Uint8Array, from: number, to: number): Count {
  let value = 0;
  for (let at = from; at < to; at += 1) value = value * 10 + (bytes[at] ?? 0) - zero;
  return Number.isSafeInteger(value) ? value : count(BigInt(lenientText(bytes, from, to)));
}

/** Messages come in the order of their times, so most share their second with the one before. */
let second = { number: NaN, text: '' };

/** What a search rarely needs is made only on request. Do not copy one by spreading it. */
export class DeliveredMessage implements Omit<StreamMessage, 'opened'> {
  readonly headerBlock: Uint8Array;
  readonly body: Uint8Array;
  #headers: MessageHeaders | undefined;

  /** @param timeAt where the nanoseconds since 1970 start in the ack subject */
  constructor(
    private readonly delivery: Delivery,
    readonly seq: Count,
    private readonly timeAt: number,
  ) {
    this.headerBlock = delivery.headerBlock;
    this.body = delivery.body;
  }

  /** Between servers, it travels behind the ack subject and an `@`. Before 2.11, they cut it off at its own last `@`. */
  get subject(): string {
    const { subject, reply } = this.delivery;
    const cut = reply.indexOf(atSign, this.timeAt);
    return cut < 0 ? lenientText(subject) : `${lenientText(reply, cut + 1)}@${lenientText(subject)}`;
  }

  /** The consumer had nothing more to deliver. */
  get isLast(): boolean {
    const { reply } = this.delivery;
    return reply[reply.indexOf(dot, this.timeAt) + 1] === zero;
  }

  get headers(): MessageHeaders {
    return (this.#headers ??= readHeaderBlock(this.headerBlock));
  }

  get time(): ServerMs {
    const { reply } = this.delivery;
    return serverMs(Number(numberIn(reply, this.timeAt, reply.indexOf(dot, this.timeAt) - 6)));
  }

  /** As servers write it: in UTC, without trailing zeros. */
  get timeText(): string {
    const { reply } = this.delivery;
    const number = Math.floor(this.time / 1000);
    if (number !== second.number) second = { number, text: new Date(number * 1000).toISOString().slice(0, 19) };
    const end = reply.indexOf(dot, this.timeAt);
    const fraction = lenientText(reply, Math.max(this.timeAt, end - 9), end).padStart(9, '0');
    return `${second.text}${`.${fraction}`.replace(/\.?0*$/, '')}Z`;
  }
}
