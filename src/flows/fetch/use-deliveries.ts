import { useEffect, useRef, useState } from 'react';
import type { AckResponse, DeliveredMessage, FetchEnd } from '#domain/account/consume.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { compare } from '#domain/base/count.ts';
import type { ConsumerKey } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { currentTime } from '#ui/use-now.ts';
import type { FetchParams } from './fetch-form.tsx';

/** The acknowledgement state of a delivery in this console. */
export type DeliveryState =
  | { readonly kind: 'open' }
  | { readonly kind: 'sending'; readonly verdict: AckResponse['kind'] }
  | { readonly kind: 'settled'; readonly verdict: AckResponse['kind'] }
  | { readonly kind: 'failed'; readonly failure: AccountQueryError | OpError };

export interface DeliveryItem {
  readonly id: number;
  readonly delivery: DeliveredMessage;
  readonly state: DeliveryState;
  /** When the ack wait began, in browser time (ms since 1970). */
  readonly since: number;
}

export type FetchOutcome =
  | { readonly kind: 'ended'; readonly end: FetchEnd; readonly count: number; readonly text: string }
  | { readonly kind: 'givenUp' }
  | { readonly kind: 'failed'; readonly failure: AccountQueryError | OpError };

export interface Deliveries {
  /** Newest first. */
  readonly rows: readonly DeliveryItem[];
  readonly isFetching: boolean;
  readonly outcome: FetchOutcome | null;
  readonly fetch: (order: FetchParams) => Promise<void>;
  readonly giveUp: () => void;
  readonly settle: (row: DeliveryItem, verdict: AckResponse) => Promise<void>;
  /** Acknowledges each row separately, oldest first. */
  readonly acknowledge: (rows: readonly DeliveryItem[]) => Promise<void>;
  readonly clear: () => void;
}

/** Maximum deliveries kept on screen. */
const maxDeliveriesShown = 500;

/**
 * Tracks the messages fetched from a consumer while the screen is open, and their acknowledgement state. With
 * `allBefore`, an ack also covers earlier deliveries.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L3709
 */
export function useDeliveries(consumer: ConsumerKey, acknowledges: 'one' | 'allBefore'): Deliveries {
  const ask = useRunAccountQuery();
  const [rows, setRows] = useState<readonly DeliveryItem[]>([]);
  const [outcome, setOutcome] = useState<FetchOutcome | null>(null);
  const [isFetching, setFetching] = useState(false);
  const fetching = useRef<AbortController | null>(null);
  const last = useRef(0);
  /** The pin ID for each priority group fetched from. */
  const pins = useRef(new Map<string, string | null>());
  useEffect(() => () => fetching.current?.abort(), []);

  const mark = (id: number, state: DeliveryState) =>
    setRows((before) => before.map((row) => (row.id === id ? { ...row, state } : row)));
  const renew = (id: number) => {
    const since = currentTime();
    setRows((before) => before.map((row) => (row.id === id ? { ...row, state: { kind: 'open' }, since } : row)));
  };
  const fetch = async ({ batch, wait, group }: FetchParams) => {
    const abort = new AbortController();
    fetching.current = abort;
    setFetching(true);
    const turn = group === null ? null : { name: group, pin: pins.current.get(group) ?? null };
    const answer = await ask('fetchNext', { consumer, batch, wait, group: turn }, abort.signal);
    setFetching(false);
    if (abort.signal.aborted) {
      setOutcome({ kind: 'givenUp' });
      return;
    }
    if (!answer.ok) {
      setOutcome({ kind: 'failed', failure: answer.error });
      return;
    }
    const { deliveries, end, text, pin } = answer.value;
    if (group !== null) pins.current.set(group, pin);
    const since = currentTime();
    setOutcome({ kind: 'ended', end, text, count: deliveries.length });
    const fresh = deliveries.map((delivery): DeliveryItem => {
      last.current += 1;
      return { id: last.current, delivery, state: { kind: 'open' }, since };
    });
    setRows((before) => [...fresh.reverse(), ...before].slice(0, maxDeliveriesShown));
  };
  const settle = async ({ id, delivery }: DeliveryItem, verdict: AckResponse) => {
    if (delivery.reply === null) return;
    mark(id, { kind: 'sending', verdict: verdict.kind });
    const answer = await ask('settle', { consumer, reply: delivery.reply, verdict });
    if (!answer.ok) mark(id, { kind: 'failed', failure: answer.error });
    // An in-progress ack only extends the wait; the message is still outstanding.
    else if (verdict.kind === 'inProgress') renew(id);
    else mark(id, { kind: 'settled', verdict: verdict.kind });
    if (!answer.ok || verdict.kind !== 'acknowledge' || acknowledges === 'one') return;
    setRows((before) => before.map((row) => (isSettledBy(row, delivery) ? settledRow(row) : row)));
  };
  return {
    rows,
    isFetching,
    outcome,
    fetch,
    giveUp: () => fetching.current?.abort(),
    settle,
    acknowledge: async (open) => {
      for (const row of [...open].reverse()) await settle(row, { kind: 'acknowledge' });
    },
    clear: () => setRows([]),
  };
}

/** Whether acknowledging `later` also acknowledges this row. */
function isSettledBy({ state, delivery }: DeliveryItem, later: DeliveredMessage): boolean {
  return (state.kind === 'open' || state.kind === 'failed') && compare(delivery.delivery, later.delivery) <= 0;
}

function settledRow(row: DeliveryItem): DeliveryItem {
  return { ...row, state: { kind: 'settled', verdict: 'acknowledge' } };
}
