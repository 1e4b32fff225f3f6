import type { MessageListItem, Order } from '../../domain/account/queries/messages';
import { add, compare, subtract, type Count } from '../../domain/base/count';

/** What a list of messages is made of. */
export type MessageListRow =
  | { readonly kind: 'message'; readonly key: string; readonly message: MessageListItem }
  /** Sequences that hold no message (any more). */
  | { readonly kind: 'deleted'; readonly key: string; readonly from: Count; readonly to: Count }
  /** Sequences that were stepped over to keep up. */
  | { readonly kind: 'skipped'; readonly key: string; readonly from: Count; readonly to: Count };

/**
 * The rows of messages that were read one after the other. Only where all subjects are asked for is a sequence that is
 * missing between two of them one that is deleted.
 */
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
