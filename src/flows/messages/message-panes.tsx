import { useEffect, useRef, type ReactNode, type UIEvent } from 'react';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import { streamPlace, type StreamKey, accountInKey } from '#domain/base/ids.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { offerFocus } from '#ui/offer-focus.ts';
import { MessageReader } from './message-reader.tsx';
import type { MessageListRow } from './message-rows.ts';
import { MessageTable } from './message-table.tsx';
import { sequenceOf, type MessagesSearch } from './messages-search-params.ts';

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
  /** Shown below the list. */
  readonly children?: ReactNode;
}

/** Shows a list next to the selected message; on a phone, only one of them. */
export function MessagePanes(props: MessagePanesProps) {
  const { stream, search, set, onChanged, rows, state, onEnd, onScroll, children } = props;
  const cluster = useClusterKey();
  const selected = sequenceOf(search.message);
  const href = (message: string) => paths.messages(cluster, streamPlace(stream), { ...search, message });
  const scrolled = (event: UIEvent) => {
    if (event.target instanceof HTMLElement) onScroll?.(event.target.scrollTop);
  };
  const list = useRef<HTMLDivElement>(null);
  const reader = useRef<HTMLDivElement>(null);
  const isOpen = selected !== null;
  // Where the message takes the place of the list, it also takes the focus.
  useEffect(() => {
    if (isOpen && list.current?.offsetParent === null) offerFocus(reader.current);
  }, [isOpen]);
  return (
    <div className="flex min-h-0 flex-1 gap-4">
      <div
        ref={list}
        onScrollCapture={scrolled}
        className={
          selected === null
            ? 'flex min-h-60 min-w-0 flex-1 flex-col'
            : 'hidden min-h-60 min-w-0 flex-[5] flex-col @5xl:flex'
        }
      >
        <MessageTable
          account={accountInKey(stream)}
          rows={rows}
          selected={selected}
          href={href}
          onEnd={onEnd}
          search={search}
          state={state}
        />
        {children}
      </div>
      {selected !== null && (
        <MessageReader
          ref={reader}
          stream={stream}
          seq={selected}
          rows={rows}
          onSelect={(seq) => set({ message: seq === null ? '' : String(seq) })}
          onChanged={onChanged}
          onEnd={onEnd}
        />
      )}
    </div>
  );
}
