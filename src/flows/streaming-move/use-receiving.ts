import { useState } from 'react';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ChannelList } from '#domain/streaming/system/system.ts';

/** How long a channel must have kept its last sequence to count as quiet. */
export const quietAfter: DurationMs = 5000;

interface Watched {
  readonly list: ChannelList;
  readonly since: LocalMs;
  readonly channels: ReadonlyMap<string, { readonly lastSeq: number; readonly grewAt: LocalMs | null }>;
}

/**
 * Which of these channels have recently received a message, by the times of the lists that show it. `null`: unknown,
 * because the list is partial or has not been watched for long enough to call them all quiet.
 */
export function useReceiving(list: ChannelList | null, names: readonly string[]): readonly string[] | null {
  const [watched, setWatched] = useState<Watched | null>(null);
  if (list?.isComplete !== true) return null;
  const current = watched?.list.at === list.at ? watched : watch(watched, list);
  if (current !== watched) setWatched(current);
  const receiving = names.filter((name) => {
    const grewAt = current.channels.get(name)?.grewAt ?? null;
    return grewAt !== null && list.at - grewAt < quietAfter;
  });
  return receiving.length === 0 && list.at - current.since < quietAfter ? null : receiving;
}

function watch(before: Watched | null, list: ChannelList): Watched {
  const channels = list.channels.map(({ name, lastSeq }) => {
    const known = before?.channels.get(name);
    return [name, known?.lastSeq === lastSeq ? known : { lastSeq, grewAt: before === null ? null : list.at }] as const;
  });
  return { list, since: before?.since ?? list.at, channels: new Map(channels) };
}
