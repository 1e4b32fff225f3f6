import type { Msg } from 'nats.ws';
import type { LinkMessage } from './link.ts';

/** What nats.ws 1.30.3 has of a message before it decodes any of it. These fields are not public. */
interface Undecoded {
  /** `hdr`: the size of the headers, or -1. */
  readonly _msg: { readonly subject: Uint8Array; readonly reply?: Uint8Array; readonly hdr: number };
  /** The headers and the payload. */
  readonly _rdata: Uint8Array;
}

const noRespondersStatus = new TextEncoder().encode('NATS/1.0 503');

/**
 * Reads the messages of one subscription. It leaves the headers unparsed: the library's parser takes longer than all
 * else that is done with a stored message, loses the order of its headers, and throws on some. The thousands of replies
 * in a batch have one subject, which is decoded once.
 */
export function messageReader(): (message: Msg) => LinkMessage {
  let subject = '';
  return (message) => {
    if (!isUndecoded(message)) throw new Error('nats.ws has changed');
    const { _msg: line, _rdata: whole } = message;
    if (!spells(line.subject, subject)) subject = message.subject;
    if (line.hdr <= 0) return { subject, payload: whole, headerBlock: undefined, noResponders: false };
    const noResponders = line.hdr === whole.length && noRespondersStatus.every((byte, at) => whole[at] === byte);
    return { subject, payload: whole.subarray(line.hdr), headerBlock: whole.subarray(0, line.hdr), noResponders };
  };
}

export type RawMessage = Readonly<Record<'subject' | 'reply' | 'headerBlock' | 'body', Uint8Array>>;

const none = new Uint8Array();

/** The parts of a message as they were received. */
export function rawMessage(message: Msg): RawMessage {
  if (!isUndecoded(message)) throw new Error('nats.ws has changed');
  const { _msg: line, _rdata: whole } = message;
  const { subject, reply = none, hdr } = line;
  if (hdr <= 0) return { subject, reply, headerBlock: none, body: whole };
  return { subject, reply, headerBlock: whole.subarray(0, hdr), body: whole.subarray(hdr) };
}

function isUndecoded(message: Msg): message is Msg & Undecoded {
  return '_msg' in message && '_rdata' in message;
}

/** Whether the bytes are this text, and it is ASCII. From the end, where subjects differ most. */
function spells(bytes: Uint8Array, text: string): boolean {
  if (bytes.length !== text.length) return false;
  for (let at = text.length - 1; at >= 0; at -= 1) {
    const code = text.charCodeAt(at);
    if (code !== bytes[at] || code > 0x7f) return false;
  }
  return true;
}
