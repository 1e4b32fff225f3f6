import type { BodyStart } from '#domain/messages/bodies/body-start.ts';
import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { BodyCompression } from '#domain/messages/bodies/compression.ts';
import type { Excerpt } from '#domain/messages/bodies/find-text.ts';
import type { Preview } from '#domain/messages/bodies/preview.ts';

/** Selects a message. */
export type MessageAt =
  | { readonly kind: 'sequence'; readonly seq: Count }
  /** The last message on a subject, which may have wildcards. */
  | { readonly kind: 'last'; readonly subject: string }
  /** The first message on a subject, which may have wildcards, at or after a sequence. */
  | { readonly kind: 'next'; readonly subject: string; readonly seq: Count };

export type Order = 'newest' | 'oldest';

export interface PageRequest {
  readonly stream: StreamKey;
  readonly order: Order;
  /** The first sequence, inclusive; `null`: start at the newest or oldest. */
  readonly from: Count | null;
  /** A subject, which may have wildcards; empty: all. */
  readonly filter: string;
  /** The maximum number of messages. */
  readonly limit: number;
}

/** Consecutive messages in the requested order: no matching message exists between two on a page. */
export interface MessagePage {
  readonly messages: readonly MessageListItem[];
  /** The sequence at which the next page starts. */
  readonly next: Count;
  /** `end`: no more messages for now. `bytes`, `requests`: the query hit its budget; there may be more. */
  readonly ended: 'full' | 'end' | 'bytes' | 'requests';
  /** `copies`: any replica may have responded, and may lag. `leader`: the leader responded. */
  readonly from: 'copies' | 'leader';
  readonly state: StreamFacts;
}

/** A message as shown in a list. */
export interface MessageListItem {
  readonly seq: Count;
  readonly subject: string;
  readonly time: ServerMs;
  /** The body size in bytes. */
  readonly size: number;
  readonly preview: Preview;
  readonly start?: BodyStart;
  /** What a search found in it. */
  readonly match?: Excerpt & { readonly isInHeaders?: true };
}

/** A full message, from the stream's leader. */
export interface StreamMessage {
  readonly seq: Count;
  readonly subject: string;
  readonly time: ServerMs;
  /** The server's timestamp text, to the nanosecond. */
  readonly timeText: string;
  readonly headers: MessageHeaders;
  /** The headers as stored. Empty if the message has none. */
  readonly headerBlock: Uint8Array;
  readonly body: Uint8Array;
  /** The decompressed body, if its first bytes identify a compression format. */
  readonly opened: DecompressedBody | null;
}

/** All headers in their original order and spelling, including repeated names. */
export type MessageHeaders =
  | { readonly kind: 'read'; readonly fields: readonly (readonly [name: string, value: string])[] }
  /** Malformed headers; `block` has the raw bytes. */
  | { readonly kind: 'unreadable'; readonly block: Uint8Array };

export const fieldsOf = (headers: MessageHeaders) => (headers.kind === 'read' ? headers.fields : []);

/** The result of decompressing a body. */
export type DecompressedBody =
  /** `whole`: false if the output was truncated. */
  | { readonly kind: 'opened'; readonly packing: BodyCompression; readonly bytes: Uint8Array; readonly whole: boolean }
  /** The body claims this format but is not valid. */
  | { readonly kind: 'damaged'; readonly packing: BodyCompression }
  /** Conclave has no decoder for this format. */
  | { readonly kind: 'notOpened'; readonly packing: BodyCompression };

/** A stream's current state, as reported by its leader. */
export interface StreamFacts extends StreamState {
  readonly allowDirect: boolean;
  readonly replicas: number;
  readonly sealed: boolean;
  readonly denyDelete: boolean;
  readonly denyPurge: boolean;
  /** Name of the stream that it mirrors. */
  readonly mirrorOf: string | null;
  /** When it was reported. */
  readonly asOf: LocalMs;
}

/** The sequences between the first and the last that have no message. */
export interface DeletedMap {
  readonly firstSeq: Count;
  readonly lastSeq: Count;
  /** The number of deleted messages. */
  readonly count: number;
  /** Messages that the leader could not read back from its disk. `null`: unknown, if `map` is `tooMany`. */
  readonly lost: number | null;
  readonly map:
    | {
        readonly kind: 'listed';
        /** The longest {@link rangesShown} ranges, in sequence order. */
        readonly ranges: readonly SequenceRange[];
        readonly rangeCount: number;
        /** The deleted share (0 to 1) of each of {@link binCount} equal bins from the first to the last sequence. */
        readonly bins: readonly number[];
      }
    /** Too many to request individually. */
    | { readonly kind: 'tooMany' };
}

/** Both ends included. */
export interface SequenceRange {
  readonly from: Count;
  readonly to: Count;
}
