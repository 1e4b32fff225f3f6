import * as v from 'valibot';
import {
  consumerKey,
  domainName,
  serverName,
  streamKey,
  accountId,
  streamName,
  consumerName,
} from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';

/** Incremented on every incompatible change; other versions are not read. */
const historyVersion = 1;

/** One file of a cluster's history: a head, and a list that is cut where the file would get too large. */
export interface HistoryPart<Head, Item> {
  readonly name: string;
  readonly maxBytes: number;
  readonly head: v.GenericSchema<unknown, Head>;
  readonly item: v.GenericSchema<unknown, Item>;
}

export interface HistoryContent<Head, Item> {
  readonly head: Head;
  readonly items: readonly Item[];
}

export const mebibyte = 1024 * 1024;

/** Short lines are joined up to about this many characters, so that they take few writes. */
const pieceLength = 64 * 1024;

/** JSON, with one item on each line. It comes in pieces, because joining and writing one text would copy all of it three times. */
export function encodePart<Head, Item>(
  { maxBytes }: HistoryPart<Head, Item>,
  head: Head,
  items: Iterable<Item>,
): readonly string[] {
  const [opening, closing] = [
    `{"version":${String(historyVersion)},"head":${JSON.stringify(head)},"items":[\n`,
    '\n]}\n',
  ];
  const pieces: string[] = [];
  let pending = { texts: [opening], length: 0 };
  let separator = '';
  let room = maxBytes - Buffer.byteLength(opening + closing);
  for (const item of items) {
    const line = JSON.stringify(item);
    room -= Buffer.byteLength(line) + 2;
    if (room < 0) break;
    pending.texts.push(separator);
    separator = ',\n';
    pending.length += line.length;
    if (pending.length < pieceLength) {
      pending.texts.push(line);
    } else {
      pieces.push(pending.texts.join(''), line);
      pending = { texts: [], length: 0 };
    }
  }
  return [...pieces, pending.texts.join('') + closing];
}

export function decodePart<Head, Item>(
  { head, item }: HistoryPart<Head, Item>,
  text: string,
): Result<HistoryContent<Head, Item>, 'damaged' | 'otherVersion'> {
  const file = v.safeParse(v.pipe(v.string(), v.parseJson(), v.looseObject({ version: v.number() })), text);
  if (!file.success) return err('damaged');
  if (file.output.version !== historyVersion) return err('otherVersion');
  const content = v.safeParse(v.object({ head, items: v.array(item) }), file.output, { abortEarly: true });
  return content.success ? ok(content.output) : err('damaged');
}

/** Later than this, a time cannot be shown as a date. */
const maxTime = 8.64e15;

/** The values that the parts have in common. */
export const saved = {
  time: v.pipe(v.number(), v.minValue(0), v.maxValue(maxTime), v.transform(localMs)),
  count: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  server: v.pipe(v.string(), v.transform(serverName)),
  domain: v.pipe(v.string(), v.transform(domainName)),
  stream: v.pipe(v.string(), v.transform(toStreamKey)),
  consumer: v.pipe(v.string(), v.transform(toConsumerKey)),
  /** Checked in one pass, because there may be millions. */
  numbers: v.custom<readonly number[]>((input) => Array.isArray(input) && input.every(Number.isFinite)),
  list: <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly()),
  kind: <const Kind extends string, Entries extends v.ObjectEntries>(name: Kind, entries: Entries) =>
    v.object({ kind: v.literal(name), ...entries }),
  /** One of a long list of codes that only select a message. */
  code: <Code extends string>() =>
    v.custom<Code>((input) => typeof input === 'string' && /^[A-Za-z]{1,40}$/.test(input)),
};

/** Numbers the values that a file would otherwise repeat. */
export class Dictionary<Value> {
  readonly values: Value[] = [];
  readonly #indexes = new Map<Value, number>();

  indexOf(value: Value): number {
    const index = this.#indexes.getOrInsertComputed(value, () => this.values.push(value) - 1);
    return index;
  }
}

function toStreamKey(text: string) {
  const [domain = '', account = '', name = ''] = text.split('\n');
  return streamKey(domainName(domain), accountId(account), streamName(name));
}

function toConsumerKey(text: string) {
  return consumerKey(toStreamKey(text), consumerName(text.slice(text.lastIndexOf('\n') + 1)));
}
