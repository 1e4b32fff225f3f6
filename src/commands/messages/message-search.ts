import { detectCompression } from '#domain/messages/bodies/compression.ts';
import { fieldFinder } from '#domain/messages/bodies/find-field.ts';
import { excerptFinder, textFinder, type Excerpt } from '#domain/messages/bodies/find-text.ts';
import { isReadable, lenientText } from '#domain/messages/bodies/utf8.ts';
import type { SearchStep, SearchStepArgs } from '#domain/messages/reading/message-search.ts';
import type { DecompressedBody, MessageHeaders, MessageListItem } from '#domain/messages/reading/messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ContentAsker } from '#commands/account/content-access.ts';
import { decompressBody } from './decompress-body.ts';
import { encodingOf } from './message.ts';
import { listItemOf } from './message-page.ts';
import { readRange } from './read-range.ts';

type TextFinder = (text: string) => Excerpt | null;

const noHeaders: MessageHeaders = { kind: 'read', fields: [] };
const longest = (texts: readonly string[]) => texts.reduce((one, other) => (other.length > one.length ? other : one));

/** One step of a search for a text in bodies and headers, for a field with a value, or for both. */
export async function messageSearch(
  deps: PipelineDeps,
  args: SearchStepArgs,
  signal: AbortSignal,
  asker: ContentAsker,
): Queried<SearchStep> {
  const { sought, wanted } = args;
  const found = { matches: new Array<MessageListItem>(), misfits: 0, unopened: 0, hasField: false };
  const look = looker(args, () => (found.hasField = true));
  // Only the blanks after a colon can differ between a header as it is stored and as it is searched.
  const word = sought.kind === 'text' ? longest(sought.text.split(/(?<=^|:) /)) : null;
  const mayMatch = word === null ? () => null : textFinder({ text: word, matchCase: false });

  const search = (message: StoredMessage, headers: MessageHeaders, opened: DecompressedBody | null) => {
    const match = look(opened?.kind === 'opened' ? opened.bytes : message.body, headers);
    if (match) found.matches.push({ ...listItemOf(message), ...(match !== true && { match }) });
    else if (opened !== null && !(opened.kind === 'opened' && opened.whole)) found.unopened += 1;
    else if (match === null) found.misfits += 1;
    return found.matches.length < wanted;
  };
  const take = (message: StoredMessage) => {
    // Parsing headers takes as long as searching a body, and most do not matter.
    const block = lenientText(message.headerBlock);
    const headers = mayMatch(block) || /content-encoding/i.test(block) ? message.headers : noHeaders;
    const encoding = encodingOf(headers);
    if (detectCompression(message.body, encoding) === null) return search(message, headers, null);
    return decompressBody(message.body, encoding).then((opened) => search(message, headers, opened));
  };

  const step = await readRange(deps, args, { asker, signal, take });
  return step.ok ? ok({ ...step.value, ...found }) : step;
}

function looker(
  { sought, field }: SearchStepArgs,
  onField: () => void,
): (body: Uint8Array, headers: MessageHeaders) => MessageListItem['match'] | boolean | null {
  if (sought.kind === 'protobuf') return fieldFinder(sought, onField);
  if (sought.kind === 'json') {
    const has = fieldFinder(sought, onField);
    const name = sought.path.split('.').at(-1) ?? '';
    const show = excerptFinder(new RegExp(`"${RegExp.escape(name)}"\\s*:\\s*"?${RegExp.escape(sought.value)}"?`));
    return (body) => has(body) && (show(lenientText(body)) ?? true);
  }
  const look = textLooker(textFinder(sought));
  const has = field && fieldFinder(field, onField);
  return has ? (body, headers) => has(body) && (look(body, headers) ?? false) : look;
}

/** Whether the text is in the body, decompressed if it can be, or in the headers. */
export async function containsText(find: TextFinder, { body, headers }: StoredMessage): Promise<boolean> {
  const opened = await decompressBody(body, encodingOf(headers));
  return Boolean(textLooker(find)(opened?.kind === 'opened' ? opened.bytes : body, headers));
}

/** Also finds text between binary fields. Without a match: `false` for a body that is text, `null` for another. */
function textLooker(find: TextFinder) {
  return (body: Uint8Array, headers: MessageHeaders) => {
    const text = lenientText(body);
    const match = find(text) ?? findInHeaders(find, headers);
    if (match !== null) return match;
    const start = text.slice(0, 128);
    return isReadable(start) && !start.includes('\ufffd') ? false : null;
  };
}

/** Each header is searched as the line `Name: value`. */
function findInHeaders(find: TextFinder, headers: MessageHeaders) {
  if (headers.kind === 'read' && headers.fields.length === 0) return null;
  const lines =
    headers.kind === 'read' ? headers.fields.map(([name, value]) => `${name}: ${value}`) : [lenientText(headers.block)];
  const excerpt = find(lines.join('\n'));
  return excerpt === null ? null : { ...excerpt, isInHeaders: true as const };
}
