import { streamPlace } from '../base/ids';
import type { LocalMs } from '../base/time';
import type { StreamMessage } from '../messages/reading/messages';
import type { HeaderLines } from '../publishing/publish';
import { ownHeaders } from '../publishing/republish';
import type { TrackedMessage } from './tracked-message';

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

export function resentHeaders({ stream, sequence, earlier }: TrackedMessage, message: WithHeaders): HeaderLines {
  return [
    ...carriedHeaders(message),
    ['Conclave-Stream', streamPlace(stream).name],
    ['Conclave-Sequence', String(earlier[0] ?? sequence)],
  ];
}

/** The `Nats-Msg-Id` of a copy. It is the same for each try of one attempt, so that a stream stores only one of them. */
export function copyIdOf({ stream, sequence }: TrackedMessage, firstSentAt: LocalMs): string {
  return `again-${streamPlace(stream).name}-${String(sequence)}-${String(Math.floor(firstSentAt))}`;
}
