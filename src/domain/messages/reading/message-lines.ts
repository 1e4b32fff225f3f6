import { compare, subtract, type Count } from '#domain/base/count.ts';
import { isReadable, textOf } from '#domain/messages/bodies/utf8.ts';
import { oneLineJson, type JsonWriter } from './json-writer.ts';
import type { RangeProgress } from './message-search.ts';
import { fieldsOf, type MessageHeaders, type SequenceRange, type StreamMessage } from './messages.ts';

export const maxSavedBytes = 1024 * 1024 * 1024;

/** Adds a message as one line of JSON, from which its bytes can be recovered. Public format: docs/reference/files.md. */
export function writeMessageLine(lines: JsonWriter, message: Omit<StreamMessage, 'opened'>): void {
  const { seq, timeText, subject, headers, headerBlock, body } = message;
  lines.raw('{"seq":"').raw(String(seq)).raw('","time":').string(timeText);
  lines.raw(',"subject":').string(subject);
  writeHeaders(lines, headers, headerBlock);
  if (!lines.ascii(',"body":', body)) {
    const text = textOf(body);
    if (text !== null && isReadable(text)) lines.raw(',"body":').string(text);
    else lines.raw(',"body_base64":').string(body.toBase64());
  }
  lines.raw('}\n');
}

function writeHeaders(lines: JsonWriter, headers: MessageHeaders, block: Uint8Array): void {
  let usualBlock = '';
  lines.raw(',"headers":[');
  for (const [name, value] of fieldsOf(headers)) {
    lines.raw(usualBlock === '' ? '[' : ',[');
    lines.string(name).raw(',').string(value).raw(']');
    usualBlock += `${name}: ${value}\r\n`;
  }
  lines.raw(']');
  const isUsual = block.length === 0 || (usualBlock !== '' && textOf(block) === `NATS/1.0\r\n${usualBlock}\r\n`);
  if (!isUsual) lines.raw(',"headers_base64":').string(block.toBase64());
}

/** What a file was meant to contain. */
export interface SavedSelection extends SequenceRange {
  readonly stream: string;
  readonly filter: string;
  /** `null`: every message of the range. */
  readonly search: SavedSearch | null;
}

export interface SavedSearch {
  readonly sequences: readonly Count[];
  /** The search read all of the range, and all of each message. */
  readonly isComplete: boolean;
}

/** At most this many of the wanted messages were gone when their turn came. */
export function removedBeforeSaving({ search }: SavedSelection, { next, messages, expired }: RangeProgress): number {
  return search === null ? expired : search.sequences.filter((seq) => compare(seq, next) < 0).length - messages;
}

export function isCompleteFile(selection: SavedSelection, progress: RangeProgress): boolean {
  const isRead = compare(progress.next, selection.to) > 0;
  return isRead && removedBeforeSaving(selection, progress) === 0 && selection.search?.isComplete !== false;
}

/** The last line of a file. It leaves out the search text, because files are passed on. */
export function summaryLine(selection: SavedSelection, progress: RangeProgress): string {
  const { stream, filter, from, to, search } = selection;
  return lineOf({
    summary: {
      ...{
        complete: isCompleteFile(selection, progress),
        stream,
        subject_filter: filter,
        matches_only: search !== null,
      },
      ...{ first_seq: String(from), last_seq: String(to), read_to_seq: String(subtract(progress.next, 1)) },
      messages: progress.messages,
      removed: removedBeforeSaving(selection, progress),
    },
  });
}

export function lineOf(value: object): string {
  return `${oneLineJson(value)}\n`;
}
