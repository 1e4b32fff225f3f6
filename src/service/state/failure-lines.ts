import * as v from 'valibot';
import { count } from '#domain/base/count.ts';
import { accountId, accountInKey, consumerPlace } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { SavedMessage } from '#domain/failures/ledger.ts';
import {
  sentOutcomes,
  skipReasons,
  type FailureReport,
  type TrackedMessage,
  type TrackedRef,
} from '#domain/failures/tracked-message.ts';
import { mebibyte, saved, type HistoryPart } from './history-format.ts';

/** The first line of a journal of failed messages. Each other line is a message as it was then, or names one that is dropped. */
export const journalHead = '{"version":1}';

const { time, stream, consumer, list } = saved;
/** Digits, where a number would not be exact. */
const sequence = v.union([
  saved.count,
  v.pipe(
    v.string(),
    v.regex(/^\d{1,20}$/),
    v.transform((digits) => count(BigInt(digits))),
  ),
]);
const serverTime = v.pipe(v.number(), v.transform(serverMs));
const account = v.pipe(v.string(), v.transform(accountId));
const event = v.picklist(['maxDeliveries', 'messageTerminated']);
const orNull = <Schema extends v.GenericSchema>(schema: Schema) => v.nullish(schema, null);
const flag = v.optional(v.boolean(), false);

const attempt = v.union([
  v.object({
    run: v.string(),
    outcome: v.picklist(sentOutcomes),
    way: v.picklist(['publish', 'direct']),
    via: stream,
    at: time,
    after: sequence,
    copy: orNull(sequence),
    removes: orNull(sequence),
  }),
  v.object({ run: v.string(), outcome: v.picklist(['queued', ...skipReasons]) }),
]);

const line = v.union([
  v.object({
    id: saved.count,
    /** A failure has only the first, and a message of a replay only the second. */
    consumer: orNull(consumer),
    stream: orNull(stream),
    sequence,
    event: orNull(event),
    deliveries: orNull(saved.count),
    why: orNull(v.string()),
    at: time,
    time: orNull(serverTime),
    earlier: v.optional(list(sequence), []),
    hasFailedAgain: flag,
    isRemoved: flag,
    isDismissed: flag,
    kept: orNull(sequence),
    isMissed: flag,
    attempt: orNull(attempt),
  }),
  v.object({ dropped: saved.count, account }),
]);

/** Leaves out what follows from other fields, and what is empty. */
export function lineOf(message: TrackedMessage): string {
  const rest = { ...message, account: null, state: null, stream: message.consumer === null ? message.stream : null };
  return JSON.stringify(rest, (_, value: unknown) => {
    if (typeof value === 'bigint') return String(value);
    return value === null || value === false || (Array.isArray(value) && value.length === 0) ? undefined : value;
  });
}

export const droppedLineOf = ({ id, account: of }: TrackedRef) => JSON.stringify({ dropped: id, account: of });

/** `null`: the line is damaged. */
export function readLine(text: string): SavedMessage | (TrackedRef & { readonly isDropped: true }) | null {
  const read = v.safeParse(jsonLine, text, { abortEarly: true });
  if (!read.success) return null;
  const { output } = read;
  if ('dropped' in output) return { id: output.dropped, account: output.account, isDropped: true };
  const key = output.consumer === null ? output.stream : consumerPlace(output.consumer).stream;
  return key && Object.assign(output, { stream: key, account: accountInKey(key) });
}

const jsonLine = v.pipe(v.string(), v.parseJson(), line);

/** The latest failures of each consumer, as versions up to 0.2 saved them. It is read only while there is no journal. */
export const formerFailuresPart: HistoryPart<null, FailureReport> = {
  name: 'failed',
  maxBytes: mebibyte,
  head: v.null(),
  item: v.object({
    consumer,
    sequence,
    event,
    deliveries: v.nullable(saved.count),
    why: v.nullable(v.string()),
    at: time,
    time: v.nullable(serverTime),
  }),
};

/** What is known about the failures that are not in the journal. */
export const listeningPart = {
  name: 'listening',
  maxBytes: 4 * mebibyte,
  head: v.object({
    overflow: list(v.tuple([account, saved.count])),
    cursors: list(
      v.tuple([stream, v.object({ created: v.nullable(serverTime), next: v.pipe(v.string(), v.regex(/^\d{1,20}$/)) })]),
    ),
  }),
  item: v.tuple([account, list(v.object({ from: v.nullable(time), to: v.nullable(time) }))]),
};
