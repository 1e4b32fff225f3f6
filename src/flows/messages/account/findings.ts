import { compare } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { maxMatches, type RangeProgress, type SearchFindings } from '#domain/messages/reading/message-search.ts';
import type { MessageListItem } from '#domain/messages/reading/messages.ts';
import { compareNames } from '#lib/compare-names.ts';
import type { PageLoadError } from '#flows/messages/use-paged.ts';

/** How far the search of one stream has come. */
export interface StreamFindings extends SearchFindings, Pick<RangeProgress, 'messages' | 'bytes' | 'expired'> {
  readonly stream: StreamKey;
  /** `null`: it has not ended. */
  readonly end: 'done' | 'failed' | 'full' | 'replaced' | null;
  readonly failure: PageLoadError | null;
}

export interface MatchRow {
  readonly kind: 'message';
  readonly key: string;
  readonly stream: StreamKey;
  readonly message: MessageListItem;
}

/** Oldest first. A mirror's message has the time of its original, and then the streams' names decide. */
export function matchRows(searched: readonly Pick<StreamFindings, 'stream' | 'matches'>[]): readonly MatchRow[] {
  return searched
    .flatMap(({ stream, matches }) =>
      matches.map(
        (message) => ({ kind: 'message', key: `${stream}\n${String(message.seq)}`, stream, message }) as const,
      ),
    )
    .sort(
      (a, b) =>
        a.message.time - b.message.time || compareNames(a.stream, b.stream) || compare(a.message.seq, b.message.seq),
    );
}

/** `searched` has an entry for each of the first `streams`. `areAllListed`: the account has no others. */
export function sumUp(streams: readonly StreamKey[], searched: readonly StreamFindings[], areAllListed: boolean) {
  const total = (count: (one: StreamFindings) => number) => searched.reduce((sum, one) => sum + count(one), 0);
  const ended = total(({ end }) => Number(end !== null));
  const ofEnded = total(({ end, matches }) => (end === null ? 0 : matches.length));
  const unread = streams.filter((_, index) => searched[index]?.end !== 'done');
  const [expired, unopened] = [total((one) => one.expired), total((one) => one.unopened)];
  const isFull = ofEnded >= maxMatches && unread.length > 0;
  return {
    /** The place of the stream whose turn it is. `null`: the search is over. */
    turn: ended === streams.length || isFull ? null : ended,
    /** How many matches that stream may add. */
    room: maxMatches - ofEnded,
    isFull,
    isComplete: areAllListed && unread.length === 0 && expired === 0 && unopened === 0,
    unread,
    expired,
    unopened,
    misfits: total((one) => one.misfits),
    messages: total((one) => one.messages),
    bytes: total((one) => one.bytes),
    failure: searched.find(({ failure }) => failure !== null)?.failure ?? null,
  };
}
