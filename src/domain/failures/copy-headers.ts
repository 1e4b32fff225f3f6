import { count, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { treatmentsOf } from '#domain/copying/headers.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { ownHeaders } from '#domain/publishing/republish.ts';
import type { TrackedMessage } from './tracked-message.ts';

type WithHeaders = Pick<StreamMessage, 'headers' | 'headerBlock'>;

const originalId = 'Conclave-Original-Id';

/** The last value of a header, whatever the case of its name. `null`: the message does not have it. */
export function headerValue({ headers }: Pick<StreamMessage, 'headers'>, name: string): string | null {
  const wanted = name.toLowerCase();
  return headers.kind === 'read'
    ? (headers.fields.findLast(([one]) => one.toLowerCase() === wanted)?.[1] ?? null)
    : null;
}

/**
 * The headers that a copy takes over from a message: all but the orders to the server, and what Conclave has added to
 * an earlier copy. An application may know a message by its id, so the first id is passed on under another name.
 */
export function carriedHeaders(message: WithHeaders): HeaderLines {
  const own = ownHeaders(message).filter(([name]) => !name.startsWith('Conclave-'));
  const isCopy = headerValue(message, 'Conclave-Stream') !== null;
  const id = headerValue(message, isCopy ? originalId : 'Nats-Msg-Id');
  return id === null ? own : [...own, [originalId, id]];
}

/** A kept message has what its original's meaning rests on under these names, where no server acts on it. */
const [keptTtl, keptRefusal] = ['Conclave-TTL', 'Conclave-Unrepeatable'];

/** Whether a second publish would mean something else, as with a delete marker or a schedule. */
export function isUnrepeatable(message: Pick<StreamMessage, 'headers'>): boolean {
  const { headers } = message;
  const isRefused = ([name]: HeaderLines[number]) => name === keptRefusal || treatmentsOf(name).publish === 'refused';
  return headers.kind === 'read' && headers.fields.some(isRefused);
}

/** As its publisher wrote it. A copy lives for as long as its original was meant to. */
export function ttlOf(message: Pick<StreamMessage, 'headers'>): string | null {
  return headerValue(message, isKeptMessage(message) ? keptTtl : 'Nats-TTL');
}

export function keptMeaning(message: Pick<StreamMessage, 'headers'>): HeaderLines {
  const ttl = ttlOf(message);
  return [
    ...(ttl === null ? [] : [[keptTtl, ttl] as const]),
    ...(isUnrepeatable(message) ? [[keptRefusal, 'true'] as const] : []),
  ];
}

/** Whether it is the copy of a failed message in the stream that keeps those. */
export function isKeptMessage(message: Pick<StreamMessage, 'headers'>): boolean {
  return headerValue(message, 'Conclave-Failure') !== null;
}

/** A kept message that is replayed names the failed one, as its other copies do. */
export function resentHeaders(
  { stream, consumer, sequence, earlier }: TrackedMessage,
  message: WithHeaders,
): HeaderLines {
  const stated = (name: string) => (consumer === null && isKeptMessage(message) ? headerValue(message, name) : null);
  return [
    ...carriedHeaders(message),
    ['Conclave-Stream', stated('Conclave-Stream') ?? streamPlace(stream).name],
    ['Conclave-Sequence', stated('Conclave-Sequence') ?? String(earlier[0] ?? sequence)],
  ];
}

/**
 * The sequences of its own stream that a message was sent again for, or corrects. The header names the first of a chain
 * of failed copies, and the id the latest.
 */
export function originalsOf(message: Pick<StreamMessage, 'headers'>, stream: string): readonly Count[] {
  const id = headerValue(message, 'Nats-Msg-Id') ?? '';
  const isPassedOn = () => ['Nats-Stream-Source', 'Nats-Stream'].some((name) => headerValue(message, name) !== null);
  if (!id.startsWith('again-') || isPassedOn()) return [];
  const named = headerValue(message, 'Conclave-Stream');
  const ownPrefix = `again-${stream}-`;
  const inId = id.slice(named === stream && id.startsWith(ownPrefix) ? ownPrefix.length : 'again-'.length);
  const stated = [
    named === stream ? headerValue(message, 'Conclave-Sequence') : null,
    /^(\d+)-\d{13}(?:-\w+)?$/.exec(inId)?.[1],
  ];
  return stated.flatMap((text) => (text && /^\d{1,19}$/.test(text) ? [count(BigInt(text))] : []));
}

/** The `Nats-Msg-Id` of a copy. It is the same for each try of one attempt, so that a stream stores only one of them. */
export function copyIdOf({ stream, sequence }: TrackedMessage, firstSentAt: LocalMs): string {
  return `again-${streamPlace(stream).name}-${String(sequence)}-${String(Math.floor(firstSentAt))}`;
}
