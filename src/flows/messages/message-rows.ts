import type { MessageListItem, Order } from '#domain/messages/reading/messages.ts';
import { add, compare, subtract, type Count } from '#domain/base/count.ts';

/** A row of the message list. */
export type MessageListRow =
  | { readonly kind: 'message'; readonly key: string; readonly message: MessageListItem }
  /** Sequences that hold no message. */
  | { readonly kind: 'deleted'; readonly key: string; readonly from: Count; readonly to: Count }
  /** Sequences that were skipped to keep up. */
  | { readonly kind: 'skipped'; readonly key: string; readonly from: Count; readonly to: Count };

/** Builds rows from consecutively read messages. A gap counts as deleted only if no subject filter is set. */
export function toMessageRows(
  messages: readonly MessageListItem[],
  order: Order,
  isUnfiltered: boolean,
): readonly MessageListRow[] {
  const rows: MessageListRow[] = [];
  let before: MessageListItem | undefined;
  for (const message of messages) {
    if (isUnfiltered && before !== undefined) {
      const [low, high] = order === 'oldest' ? [before.seq, message.seq] : [message.seq, before.seq];
      const from = add(low, 1);
      const to = subtract(high, 1);
      if (compare(from, to) <= 0) rows.push({ kind: 'deleted', key: `d${String(from)}`, from, to });
    }
    rows.push(messageRow(message));
    before = message;
  }
  return rows;
}

function messageRow(message: MessageListItem): MessageListRow {
  return { kind: 'message', key: `m${String(message.seq)}`, message };
}
