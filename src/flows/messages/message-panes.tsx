import { useEffect, type ReactNode, type UIEvent } from 'react';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import { streamPlace, type StreamKey, accountInKey } from '#domain/base/ids.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { MessageReader, neighbours } from './message-reader.tsx';
import type { MessageListRow } from './message-rows.ts';
import { MessageTable } from './message-table.tsx';
import { sequenceOf, type MessagesSearch } from './messages-search-params.ts';
import { ListPane } from './split-view.tsx';

export interface MessagesPartProps {
  readonly stream: StreamKey;
  readonly search: MessagesSearch;
  readonly set: (change: Partial<MessagesSearch>) => void;
  readonly onChanged: () => void;
}

interface MessagePanesProps extends MessagesPartProps {
  readonly rows: readonly MessageListRow[];
  readonly state: StreamFacts;
  readonly onEnd?: (() => void) | undefined;
  readonly onScroll?: ((top: number) => void) | undefined;
  /** Says why there are no rows. */
  readonly empty: ReactNode;
  /** Shown below the list. */
  readonly children?: ReactNode;
}

/** Shows a list next to the selected message. */
export function MessagePanes(props: MessagePanesProps) {
  const { stream, search, set, onChanged, rows, state, onEnd, onScroll, empty, children } = props;
  const cluster = useClusterKey();
  const selected = sequenceOf(search.message);
  const { previous = null, next = null, isLast = false } = selected === null ? {} : neighbours(rows, selected);
  // Stepping on from the list's last message needs more of them.
  useEffect(() => {
    if (isLast) onEnd?.();
  }, [isLast, onEnd]);
  const href = (message: string) => paths.messages(cluster, streamPlace(stream), { ...search, message });
  const scrolled = (event: UIEvent) => {
    if (event.target instanceof HTMLElement) onScroll?.(event.target.scrollTop);
  };
  return (
    <>
      <ListPane footer={children}>
        <div onScrollCapture={scrolled} className="flex min-h-0 flex-1 bleed flex-col">
          <MessageTable
            {...{ rows, selected, href, onEnd, state, empty }}
            account={accountInKey(stream)}
            order={search.live === 'on' ? 'newest' : search.order}
            onOrder={(order) => set({ order, live: '' })}
          />
        </div>
      </ListPane>
      {selected !== null && (
        <MessageReader
          stream={stream}
          seq={selected}
          {...{ previous, next }}
          onSelect={(seq) => set({ message: seq === null ? '' : String(seq) })}
          onChanged={onChanged}
        />
      )}
    </>
  );
}
