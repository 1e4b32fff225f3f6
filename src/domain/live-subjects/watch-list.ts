import type { SubjectWatchReport, WatchCounts, WatchedMessage } from './watch.ts';

/** What a page keeps of a watch. The oldest messages make way for new ones. */
export const maxListed = { messages: 5000, bytes: 32 * 1024 * 1024 } as const;
/** How much of a body the filter reads. */
const maxFilteredBytes = 4096;

/** Each message that was received is listed, or dropped, withheld or displaced. */
export interface WatchList extends WatchCounts {
  /** Newest first. */
  readonly messages: readonly WatchedMessage[];
  readonly displaced: number;
}

export const emptyWatchList: WatchList = { messages: [], received: 0, dropped: 0, withheld: 0, displaced: 0 };

/** The last report of a job repeats the messages of the one before, so only newer ones are added. */
export function withReport(list: WatchList, report: SubjectWatchReport): WatchList {
  const { received, dropped, withheld } = report;
  const newest = list.messages[0]?.number ?? 0;
  const added = report.messages.filter(({ number }) => number > newest);
  if (added.length === 0) return { ...list, received, dropped, withheld };
  const all = [...added.toReversed(), ...list.messages];
  let bytes = 0;
  const messages = all.slice(0, maxListed.messages).filter((message) => {
    bytes += message.body.length + (message.headers ?? []).reduce((sum, line) => sum + line.join().length, 0);
    return bytes <= maxListed.bytes;
  });
  return { messages, received, dropped, withheld, displaced: list.displaced + all.length - messages.length };
}

const filterTexts = new WeakMap<WatchedMessage, string>();

/** The messages with this text in their subject, their headers or the start of their body, in any case. */
export function filterWatched(messages: readonly WatchedMessage[], filter: string): readonly WatchedMessage[] {
  const wanted = filter.trim().toLowerCase();
  return wanted === '' ? messages : messages.filter((message) => filterTextOf(message).includes(wanted));
}

function filterTextOf(message: WatchedMessage): string {
  const known = filterTexts.get(message);
  if (known !== undefined) return known;
  const { subject, headers, body } = message;
  // A binary body, such as Protobuf, has its strings in plain text between other bytes.
  const start = new TextDecoder().decode(body.subarray(0, maxFilteredBytes));
  const text = [subject, ...(headers ?? []).map((line) => line.join(': ')), start].join('\n').toLowerCase();
  filterTexts.set(message, text);
  return text;
}
