import { useCallback, useMemo, useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { type FailureFilter, type FailureGrouping, allFailures } from '#domain/failures/listing.ts';
import type { TrackedRef } from '#domain/failures/tracked-message.ts';
import { maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import { useFailures, trackedKey, refOf } from '#state/cluster/use-failures.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import type { Narrowing } from './failure-groups.tsx';

/** The messages that a list is about, whatever a person narrows it to. */
export type FailureScope = Partial<Pick<FailureFilter, 'account' | 'stream' | 'consumer' | 'run'>>;

/** It is not in the address, which ends up in histories and shared links, because it quotes the contents of messages. */
interface FailureChoices {
  readonly state: FailureFilter['state'];
  readonly text: string;
  readonly narrowing: Narrowing;
  readonly groupBy: FailureGrouping | null;
  readonly offset: number;
}

const unchosen: FailureChoices = { state: null, text: '', narrowing: {}, groupBy: null, offset: 0 };

/** Each new text has all messages read again (ms). */
const typingPause: DurationMs = 500;

export type FailureView = ReturnType<typeof useFailureView>;

/** What a person has chosen to see of failed messages, and the messages that they have ticked. */
export function useFailureView(scope: FailureScope) {
  const [choices, setChoices] = useState(unchosen);
  const [ticked, setTicked] = useState<ReadonlyMap<string, TrackedRef>>(new Map());
  const { state, narrowing, groupBy, offset } = choices;
  const text = useThrottled(choices.text.slice(0, maxSearchTextLength), typingPause);
  const filter = { ...allFailures, ...scope, ...narrowing, state, text };
  const listed = useFailures({ filter, groupBy, offset });
  const keys = useMemo(() => new Set(ticked.keys()), [ticked]);

  /** Ticks end with each choice but that of a page, so that nothing is acted on that the list no longer shows. */
  const choose = useCallback((change: Partial<FailureChoices>) => {
    setChoices((before) => ({ ...before, offset: 0, ...change }));
    if (change.offset === undefined) setTicked(new Map());
  }, []);
  const narrow = useCallback((by: Narrowing) => {
    setChoices((before) => ({ ...before, narrowing: { ...before.narrowing, ...by }, groupBy: null, offset: 0 }));
  }, []);
  const onChange = (next: ReadonlySet<string>) => {
    const known = [...ticked, ...(listed.listing?.rows ?? []).map((row) => [trackedKey(row), refOf(row)] as const)];
    setTicked(new Map(known.filter(([key]) => next.has(key))));
  };
  return {
    ...listed,
    choices,
    filter,
    isNarrowed: state !== null || choices.text !== '' || text !== '' || Object.keys(narrowing).length > 0,
    /** The list is that of the choices on screen. */
    isCurrent: !listed.isLoading && listed.error === null && text === choices.text.slice(0, maxSearchTextLength),
    ticked: [...ticked.values()],
    choice: { keys, onChange },
    choose,
    narrow,
    reset: () => choose(unchosen),
  };
}
