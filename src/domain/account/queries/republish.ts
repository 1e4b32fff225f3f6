import type { ReportedStreamConfig } from '../../replies/jsz';
import { ok } from '../../../lib/result';
import { isReadable, textOf } from '../bodies/utf8';
import type { StreamMessage } from './messages';
import type { HeaderLines, Publication } from './publish';
import { emptyDraft, matchesStreamSubjects, publicationOf, type PublishDraft } from './publish-draft';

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
    headers: fieldsOf(message).flatMap(([name, value]) => (isOrder(name) ? [] : [{ name, value }])),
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
  const isEdit = ['subject', 'body', 'file', 'headers'].some((field) => field in change);
  return isEdit && id.startsWith(firstId(message)) ? { ...change, id: `${firstId(message)}-${unique}` } : change;
}

/** An unchanged text is sent as the stored bytes. An edited one keeps CRLF if every line of the message had it. */
export function republicationOf(message: StreamMessage, draft: PublishDraft): Publication {
  const text = draft.file === null ? editableText(message.body) : null;
  if (text === null) return publicationOf(draft);
  if (draft.body === asInTextArea(text)) return { ...publicationOf(draft), body: message.body };
  const isCrLf = text.includes('\r\n') && !/[\r\n]/.test(text.replaceAll('\r\n', ''));
  return publicationOf(isCrLf ? { ...draft, body: draft.body.replaceAll('\n', '\r\n') } : draft);
}

export function droppedHeaders(message: StreamMessage): HeaderLines {
  return fieldsOf(message).filter(([name]) => isOrder(name));
}

export function republishRefusal(config: ReportedStreamConfig | null, subject: string) {
  if (config === null) return 'unknown';
  if (config.sealed) return 'sealed';
  return matchesStreamSubjects(config.subjects, subject) ? null : 'subject';
}

export function republishWarnings({ headers }: StreamMessage, config: ReportedStreamConfig | null) {
  return [
    ...(headers.kind === 'read' ? [] : (['malformed'] as const)),
    ...(config === null || config.maxMessagesPerSubject === 'unlimited' ? [] : (['displaces'] as const)),
    ...(config?.other['subject_transform'] == null ? [] : (['transformed'] as const)),
  ];
}

export function isSameBody(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

const firstId = ({ seq, time }: StreamMessage) => `again-${String(seq)}-${String(time)}`;
const fieldsOf = ({ headers }: StreamMessage) => (headers.kind === 'read' ? headers.fields : []);
const isOrder = (header: string) => header.toLowerCase().startsWith('nats-');
const asInTextArea = (text: string) => text.replace(/\r\n?/g, '\n');

function editableText(body: Uint8Array): string | null {
  const text = body.length > maxEditedBytes ? null : textOf(body);
  return text !== null && isReadable(text) ? text : null;
}
