import { treatmentsOf } from '#domain/copying/headers.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { ok } from '#lib/result.ts';
import { isReadable, textOf } from '#domain/messages/bodies/utf8.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import { asInTextArea, editedBytes } from './edited-text.ts';
import type { HeaderLines, Publication } from './publish.ts';
import { emptyDraft, publicationOf, type PublishDraft } from './publish-draft.ts';
import { matchesStreamSubjects } from './publish-subject.ts';

/** A longer text makes a text area unusable, so it is treated like a file. */
const maxEditedBytes = 1024 * 1024;

/**
 * Fills the publish form from a stored message. Leaves out the `Nats-` headers, which are orders to the server and were
 * carried out the first time: the id would make it a duplicate, an expectation would fail, a roll-up would purge newer
 * messages. The new id follows from the stored message, so a second attempt is a duplicate of the first.
 */
export function draftFrom(message: StreamMessage, fileName: string): PublishDraft {
  const { subject, body } = message;
  const text = editableText(body);
  return {
    ...emptyDraft,
    subject,
    body: text === null ? '' : asInTextArea(text),
    file: text === null ? { name: fileName, size: body.length, content: ok(body) } : null,
    headers: ownHeaders(message).map(([name, value]) => ({ name, value })),
    id: firstId(message),
  };
}

/** An edited message is another message, so it needs another id, unless the user has chosen one. */
export function withEditedId(
  message: StreamMessage,
  { id }: PublishDraft,
  change: Partial<PublishDraft>,
  unique: string,
): Partial<PublishDraft> {
  const isEdit = ['subject', 'body', 'type', 'file', 'headers'].some((field) => field in change);
  return isEdit && id.startsWith(firstId(message)) ? { ...change, id: `${firstId(message)}-${unique}` } : change;
}

export function republicationOf(message: StreamMessage, draft: PublishDraft): Publication {
  const publication = publicationOf(draft);
  const text = draft.file === null ? editableText(message.body) : null;
  return text === null ? publication : { ...publication, body: editedBytes(message.body, text, draft.body) };
}

/** The publisher's own headers: all but the orders to the server. */
export function ownHeaders(message: Pick<StreamMessage, 'headers' | 'headerBlock'>): HeaderLines {
  return linesOf(message)
    .filter((line) => !isOrder(line))
    .map(pairOf);
}

export function droppedHeaders(message: StreamMessage): HeaderLines {
  return linesOf(message).filter(isOrder).map(pairOf);
}

export function republishRefusal(config: ReportedStreamConfig | null, subject: string) {
  if (config === null) return 'unknown';
  if (config.sealed) return 'sealed';
  return matchesStreamSubjects(config.subjects, subject) ? null : 'subject';
}

export function republishWarnings(message: StreamMessage, config: ReportedStreamConfig | null) {
  return [
    ...(message.headers.kind === 'read' ? [] : (['malformed'] as const)),
    ...(isRespelled(message) ? (['respelled'] as const) : []),
    ...(config === null || config.maxMessagesPerSubject === 'unlimited' ? [] : (['displaces'] as const)),
    ...(config?.other['subject_transform'] == null ? [] : (['transformed'] as const)),
  ];
}

/** What a publication has in common with a stored message. The `Nats-` headers are not compared. */
export function sameParts(message: StreamMessage, { body, headers }: Publication) {
  const sent = headers.map(lineOf).filter((line) => !isOrder(line));
  return { body: isSameList(message.body, body), headers: isSameList(ownHeaders(message).map(lineOf), sent) };
}

function isSameList<T>(a: ArrayLike<T>, b: ArrayLike<T>): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index += 1) if (a[index] !== b[index]) return false;
  return true;
}

/** Headers are sent as `NATS/1.0` and lines of `Name: value`. Not every publisher writes them so. */
function isRespelled(message: StreamMessage): boolean {
  if (message.headers.kind !== 'read' || message.headerBlock.length === 0) return false;
  const hasStatus = textOf(message.headerBlock)?.startsWith('NATS/1.0\r\n') !== true;
  return hasStatus || linesOf(message).some((line) => !isOrder(line) && lineOf(pairOf(line)) !== line);
}

/** From the stored bytes, because the parsed fields have lost the spaces around their values. */
function linesOf({ headers, headerBlock }: Pick<StreamMessage, 'headers' | 'headerBlock'>): readonly string[] {
  return headers.kind === 'read' ? (textOf(headerBlock) ?? '').split('\r\n').slice(1, -2) : [];
}

function pairOf(line: string): HeaderLines[number] {
  const colon = line.indexOf(':');
  return [line.slice(0, colon).trim(), line.slice(colon + 1).replace(/^ /, '')];
}

const firstId = ({ seq, time }: StreamMessage) => `again-${String(seq)}-${String(time)}`;
const lineOf = ([name, value]: HeaderLines[number]) => `${name}: ${value}`;
const isOrder = (line: string) => treatmentsOf(pairOf(line)[0]).publish !== 'kept';

function editableText(body: Uint8Array): string | null {
  const text = body.length > maxEditedBytes ? null : textOf(body);
  return text !== null && isReadable(text) ? text : null;
}
