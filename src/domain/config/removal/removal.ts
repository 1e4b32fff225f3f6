/** The one calculation of which stored messages a change removes. */
import { max, min, subtract, type Count } from '#domain/base/count.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { StreamEdit } from '#domain/config/stream/diff.ts';
import type { StreamField } from '#domain/config/stream/fields.ts';
import { byCreation, byDeletion, byReset, bySourcing, consumerCauses, type Sourcing } from './consumers.ts';
import { withoutInterest } from './interest.ts';
import { limitCauses, type Cause } from './limits.ts';
import {
  asRemoval,
  between,
  exactly,
  storedBefore,
  sum,
  upTo,
  type CountBounds,
  type ConsumerInterest,
  type StoredRange,
  type StoredMessages,
} from './stored-messages.ts';

/** A change to a stream or a consumer. `consumer` is `null` if it does not respond. */
export type ContentChange =
  | ({ readonly kind: 'streamUpdate' } & StreamEdit)
  | ({ readonly retention: string | null } & ConsumerChange);

type ConsumerChange =
  | ({ readonly kind: 'sourcing' } & Sourcing)
  | { readonly kind: 'consumerCreate'; readonly config: ConsumerConfig }
  | { readonly kind: 'consumerUpdate'; readonly consumer: ConsumerInterest; readonly after: ConsumerConfig }
  | { readonly kind: 'consumerDelete'; readonly consumer: ConsumerInterest | null }
  | { readonly kind: 'consumerReset'; readonly consumer: ConsumerInterest; readonly to: Count };

export const uncounted: Removal = { atLeast: 0, atMost: null };

/** `stored`: `null` if the stream was not read. The result is `undefined` only if no message is removed. */
export function removalOf(change: ContentChange, stored: StoredMessages | null): Removal | undefined {
  const count = counterOf(change, stored?.retention);
  if (count === null) return undefined;
  return stored === null ? uncounted : asRemoval(count(stored));
}

/** The settings because of which an edit removes messages. */
export function removingFields(edit: StreamEdit, stored: StoredMessages | null): readonly StreamField[] {
  const removing = causesOf(edit).filter(({ count }) => stored === null || count(stored).atMost !== 0);
  return removing.map(({ field }) => field);
}

export interface Purge {
  /** The messages on the purged subjects; `null` if they were not counted. */
  readonly matching: Count | null;
  readonly isFiltered: boolean;
  readonly upToSequence: Count | null;
  readonly keep: Count | null;
}

export function removalByPurge(purge: Purge, stored: StoredRange): Removal | undefined {
  const { matching, isFiltered, upToSequence, keep } = purge;
  const all = isFiltered ? (matching === null ? upTo(stored.messages) : exactly(matching)) : exactly(stored.messages);
  if (keep !== null) return asRemoval(between(subtract(all.atLeast, keep), subtract(all.atMost, keep)));
  if (upToSequence === null) return asRemoval(all);
  const before = storedBefore(stored, upToSequence);
  const unmatched = subtract(stored.messages, all.atLeast);
  return asRemoval(between(subtract(before.atLeast, unmatched), min(before.atMost, all.atMost)));
}

/** `null`: whatever the stream holds, the change removes none of it. */
function counterOf(change: ContentChange, reported?: string): ((stored: StoredMessages) => CountBounds) | null {
  if (change.kind === 'streamUpdate') {
    const causes = causesOf(change);
    return causes.length === 0 ? null : (stored) => together(causes, stored);
  }
  const retention = reported ?? change.retention;
  if (retention === 'limits') return null;
  // An unknown retention is taken for Interest, under which the most is removed.
  const isQueue = retention === 'workqueue';
  switch (change.kind) {
    case 'sourcing':
      return (stored) => bySourcing(stored, change, isQueue);
    case 'consumerCreate':
      return isQueue ? null : (stored) => byCreation(stored, change.config);
    case 'consumerDelete':
      return isQueue ? null : (stored) => byDeletion(stored, change.consumer);
    case 'consumerReset':
      return (stored) => byReset(stored, change.consumer, change.to, isQueue);
    case 'consumerUpdate': {
      const causes = consumerCauses(change.consumer, change.after, isQueue);
      if (causes.length === 0) return null;
      return (stored) => upTo(min(sum(causes.map((count) => count(stored))), stored.messages));
    }
  }
}

function causesOf(edit: StreamEdit): readonly Cause[] {
  const gainsInterest = edit.before.retention === 'limits' && edit.after.retention === 'interest';
  const retention: Cause = { field: 'retention', takesOldest: false, count: withoutInterest };
  return [...(gainsInterest ? [retention] : []), ...limitCauses(edit)];
}

function together(causes: readonly Cause[], stored: StoredMessages): CountBounds {
  const counted = causes.map(({ takesOldest, count }) => ({ takesOldest, ...count(stored) }));
  const oldest = counted.flatMap(({ takesOldest, atMost }) => (takesOldest ? [atMost] : [])).reduce(max, 0);
  const others = counted.flatMap(({ takesOldest, atMost }) => (takesOldest ? [] : [atMost]));
  const atLeast = counted.map((one) => one.atLeast).reduce(max, 0);
  const bounds = between(atLeast, min(sum([oldest, ...others]), stored.messages));
  const [only, another] = counted.filter(({ atMost }) => atMost !== 0);
  return only?.likely === undefined || another ? bounds : { ...bounds, likely: only.likely };
}
