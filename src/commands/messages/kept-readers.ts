import type { ServerName } from '#domain/base/ids.ts';
import type { RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { AccountConnections } from '#commands/account-connections.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { RangeReader } from './range-reader.ts';

/** Longer than a rest between two steps, and shorter than the servers keep an unused consumer (ms). */
const keptFor = 7000;
/** Each holds up to two batches, which no budget counts. */
const maxKept = 4;

/** Functions that hand a reader over, by what is left of its range. */
const kept = new WeakMap<AccountConnections, Map<string, () => RangeReader>>();

/** Keeps a reader for the step that goes on where the last one ended. It is closed if none comes. */
export function keepReader(deps: PipelineDeps, rest: RangeArgs, reader: RangeReader): void {
  const readers = kept.get(deps.senders) ?? new Map<string, () => RangeReader>();
  kept.set(deps.senders, readers);
  const key = keyOf(rest);
  const displaced = readers.get(key) ?? (readers.size < maxKept ? undefined : readers.values().next().value);
  void displaced?.().close();
  const cancel = deps.clock.after(keptFor, () => void handOver().close());
  const handOver = () => {
    cancel();
    readers.delete(key);
    return reader;
  };
  readers.set(key, handOver);
}

export function takeReader(deps: PipelineDeps, rest: RangeArgs, leader: ServerName | null): RangeReader | undefined {
  const reader = kept.get(deps.senders)?.get(keyOf(rest))?.();
  if (reader?.isFitFor(leader)) return reader;
  void reader?.close();
  return undefined;
}

const keyOf = ({ stream, filter, from, to }: RangeArgs) => [stream, filter, from, to].join('\n');
