import { useEffect, useState } from 'react';
import type { MessagePage, Order } from '#domain/messages/reading/messages.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { add, approximate, compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useRunAccountQuery, type AccountQueryResult, type RunAccountQuery } from '#state/account/use-account-query.ts';
import { toMessageRows, type MessageListRow } from './message-rows.ts';

/** Time between fetches, in ms. After a full batch, the shorter interval applies. */
const fetchIntervalMs = 1000;
const catchUpIntervalMs = 350;
/** Messages per fetch, and the maximum kept in the list. */
const batch = 100;
const maxRowsKept = 500;
/** When the tail is this many sequences behind, it skips ahead. */
const maxLag = 1000;

export interface Tail {
  /** Newest first. */
  readonly rows: readonly MessageListRow[];
  readonly last: MessagePage | null;
  readonly failure: AccountQueryError | OpError | null;
}

const emptyTail: Tail = { rows: [], last: null, failure: null };

/** Follows new messages, fetching once a second while the page is visible. */
export function useTail(stream: StreamKey, filter: string, on: boolean): Tail {
  const ask = useRunAccountQuery();
  const [tail, setTail] = useState<Tail>(emptyTail);
  useEffect(() => {
    if (!on) return;
    const abort = new AbortController();
    void follow(ask, { stream, filter }, abort.signal, setTail);
    return () => {
      abort.abort();
      setTail(emptyTail);
    };
  }, [ask, stream, filter, on]);
  return tail;
}

async function follow(
  ask: RunAccountQuery,
  what: { readonly stream: StreamKey; readonly filter: string },
  signal: AbortSignal,
  show: (change: (before: Tail) => Tail) => void,
): Promise<void> {
  let next: Count | null = null;
  while (isWanted(signal)) {
    const order: Order = next === null ? 'newest' : 'oldest';
    const answer: AccountQueryResult<'messagePage'> = await ask(
      'messagePage',
      { ...what, order, from: next, limit: batch },
      signal,
    );
    if (!isWanted(signal)) return;
    if (!answer.ok) {
      show((before) => ({ ...before, failure: answer.error }));
      await waitUntilVisible(signal, fetchIntervalMs);
      continue;
    }
    if (next !== null && wasRecreated(answer.value, next)) {
      next = null;
      show(() => emptyTail);
      continue;
    }
    const step: TailStep = stepOf(answer.value, order, what.filter);
    show(({ rows }) => ({ rows: [...step.rows, ...rows].slice(0, maxRowsKept), last: answer.value, failure: null }));
    next = step.next;
    await waitUntilVisible(signal, step.isBehind ? catchUpIntervalMs : fetchIntervalMs);
  }
}

const isWanted = (signal: AbortSignal) => !signal.aborted;

interface TailStep {
  /** Newest first. */
  readonly rows: readonly MessageListRow[];
  readonly next: Count;
  readonly isBehind: boolean;
}

function stepOf(page: MessagePage, order: Order, filter: string): TailStep {
  const found = toMessageRows(page.messages, order, filter === '' || filter === '>');
  if (order === 'newest') return { rows: found, next: after(page), isBehind: false };
  const rows = found.toReversed();
  const skipped = skippedBy(page);
  if (skipped !== null) return { rows: [skipped, ...rows], next: add(skipped.to, 1), isBehind: true };
  return { rows, next: page.next, isBehind: page.ended !== 'end' };
}

/**
 * Whether the stream's sequences are below those already seen. If so, it was deleted and recreated, and may not reach
 * them for a long time.
 */
function wasRecreated({ state }: MessagePage, next: Count): boolean {
  return compare(add(state.lastSeq, 1), next) < 0;
}

/** Returns the sequence after the newest message. */
function after({ messages: [newest], state }: MessagePage): Count {
  return add(newest?.seq ?? state.lastSeq, 1);
}

/** Returns the range to skip in order to keep up; `null` if none. */
function skippedBy({ ended, next, state }: MessagePage): Extract<MessageListRow, { kind: 'skipped' }> | null {
  if (ended === 'end' || approximate(subtract(state.lastSeq, next)) < maxLag) return null;
  const to = max(subtract(state.lastSeq, batch), next);
  return { kind: 'skipped', key: `s${String(next)}`, from: next, to };
}

/** Waits for the given time, then until the page is visible. */
async function waitUntilVisible(signal: AbortSignal, wait: number): Promise<void> {
  await new Promise((resolve) => {
    setTimeout(resolve, wait);
  });
  while (document.visibilityState === 'hidden' && isWanted(signal)) {
    await new Promise((resolve) => {
      document.addEventListener('visibilitychange', resolve, { once: true });
      signal.addEventListener('abort', resolve, { once: true });
    });
  }
}
