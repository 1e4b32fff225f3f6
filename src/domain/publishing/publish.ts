import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { DurationMs } from '#domain/base/time.ts';

/** Ordered name-value pairs; a name may repeat. */
export type HeaderLines = readonly (readonly [name: string, value: string])[];

/** A message to publish, with the conditions that the server checks before storing it. */
export interface Publication {
  readonly subject: string;
  readonly body: Uint8Array;
  readonly headers: HeaderLines;
  /** The id for deduplication within the stream's duplicate window; `null`: none. */
  readonly id: string | null;
  /** The stream's expected last sequence; `null`: any. */
  readonly lastSequence: Count | null;
  /** The subject's expected last sequence; 0: it must have no message. */
  readonly lastSubjectSequence: Count | null;
  /**
   * Seconds until the message is removed, or `never` to override the stream's age limit (2.11+); `null`: use the
   * stream's setting. A copy passes on the text of its original.
   */
  readonly ttl: number | string | null;
}

export interface PublishArgs {
  readonly stream: StreamKey;
  readonly publication: Publication;
  /** Of the plan that the user has confirmed. A rollup is not sent without it. */
  readonly rollup?: Pick<Removal, 'atMost' | 'isRising'> & { readonly basis: string };
  /** The stored message that this one is published in place of. */
  readonly again?: Count;
}

/** The stream stored the message. A lost acknowledgement is a failure: `outcomeUnknown`. */
export interface PublishAck {
  readonly stream: string;
  readonly sequence: Count;
  /** The stream already had a message with this id; `sequence` is that message's. */
  readonly duplicate: boolean;
  /** Only of a rollup: the messages in its scope just before. */
  readonly purged?: Count;
}

/** A bulk publish. `{{n}}` and `{{time}}` expand to the message's number and send time. */
export interface PublishManyArgs {
  readonly stream: StreamKey;
  readonly subject: string;
  readonly body: string;
  readonly headers: HeaderLines;
  /** A template like `subject`. If it includes the number, resent messages are deduplicated. `null`: none. */
  readonly id: string | null;
  /** The number of the first message. */
  readonly from: number;
  readonly count: number;
  /** The interval between messages; 0: as fast as acknowledgements arrive. */
  readonly every: DurationMs;
}

/** The progress of a bulk publish. `sent` is the sum of the other counts and the messages in flight. */
export interface PublishManyReport {
  readonly kind: 'publishMany';
  readonly count: number;
  /** The number of the next message. Once the series has ended, that of the first after all that may be stored. */
  readonly next: number;
  /** From that number on. */
  readonly left: number;
  readonly sent: number;
  readonly stored: number;
  /** Stored messages that were duplicates. */
  readonly duplicates: number;
  /** Rejected by the server, or had no responders. */
  readonly notStored: number;
  /** Sent but never acknowledged: they may or may not be stored. */
  readonly unknown: number;
  /** The last acknowledgement. */
  readonly last: { readonly stream: string; readonly sequence: Count } | null;
  /** The server's last error; `null` if there was none. */
  readonly refusal: string | null;
}

/** Per bulk publish. A stop button is no protection against a typo. */
export const maxPublishCount = 1_000_000;

/** Validates a header; `null` if it is valid. */
export function headerFault(name: string, value: string): 'name' | 'value' | 'reserved' | null {
  // Printable ASCII except the colon, as servers and clients require.
  if (!/^[\x21-\x39\x3b-\x7e]+$/.test(name)) return 'name';
  if (/[\r\n]/.test(value)) return 'value';
  return reservedHeaders.has(name.toLowerCase()) ? 'reserved' : null;
}

/** Headers that have their own form field. */
const reservedHeaders: ReadonlySet<string> = new Set(
  [
    'Nats-Msg-Id',
    'Nats-Expected-Stream',
    'Nats-Expected-Last-Sequence',
    'Nats-Expected-Last-Subject-Sequence',
    'Nats-TTL',
  ].map((name) => name.toLowerCase()),
);

export interface ReceivingStream {
  readonly name: string;
  /** `null`: it does not republish. */
  readonly republish: unknown;
}

/**
 * The headers for a publication. They name the expected stream, so that no other stream can store the message, unless
 * it republishes: the header would be passed on, and a stream that is fed in that way would refuse the message.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L635
 */
export function publicationHeaders(
  stream: ReceivingStream,
  publication: Omit<Publication, 'body' | 'subject'>,
): HeaderLines {
  const { headers, id, lastSequence, lastSubjectSequence, ttl } = publication;
  const own: readonly (readonly [string, string | null])[] = [
    ['Nats-Expected-Stream', stream.republish === null ? stream.name : null],
    ['Nats-Msg-Id', id?.trim() ?? null],
    ['Nats-Expected-Last-Sequence', lastSequence === null ? null : String(lastSequence)],
    ['Nats-Expected-Last-Subject-Sequence', lastSubjectSequence === null ? null : String(lastSubjectSequence)],
    ['Nats-TTL', typeof ttl === 'number' ? `${ttl}s` : ttl],
  ];
  return own.filter((line): line is HeaderLines[number] => line[1] !== null).concat(headers);
}

/** Expands a template's placeholders. `time` is in the machine-readable format used elsewhere in the interface. */
export function fillTemplate(text: string, { n, time }: { readonly n: number; readonly time: string }): string {
  return text.includes('{{') ? text.replaceAll('{{n}}', String(n)).replaceAll('{{time}}', () => time) : text;
}
