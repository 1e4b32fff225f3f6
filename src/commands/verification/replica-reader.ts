import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { ConsumerReader } from '#commands/messages/consumer-reader.ts';
import { placeConsumer } from '#commands/messages/placed-consumer.ts';
import { digested } from './digest.ts';
import { maxFailures, mayPass, pauseAfterFailure, type ReadContext, type ReplicaReader, type Tried } from './reader.ts';

/** Reads a replica through a temporary consumer. After a fault, a new one continues where it stopped. */
export function consumerReader(context: ReadContext, maxInactivity: DurationMs): ReplicaReader<ServerName | null> {
  return async (server, { from, to }, take) => {
    let next = from;
    let failures = 0;
    const drain = async (reader: ConsumerReader): Tried<null> => {
      for (let ahead = reader.next(next, to); ;) {
        const read = await ahead;
        if (!read.ok) return read;
        next = Number(read.value.at(-1)?.seq ?? to) + 1;
        failures = 0;
        if (next <= to) ahead = reader.next(next, to);
        // Lets the request leave, so that the server reads on meanwhile.
        await Promise.resolve();
        const batch = read.value.filter(({ seq }) => Number(seq) <= to).map(digested);
        if (read.value.length === 0 || !(await take(batch)) || next > to) return ok(null);
      }
    };
    for (; failures < maxFailures && !context.signal.aborted; failures += 1) {
      const placed = await placeConsumer(context, { server, from: next, filter: '', maxInactivity });
      const read = placed.ok ? await drain(placed.value) : placed;
      if (placed.ok) await placed.value.delete();
      if (read.ok || !mayPass(read.error)) return read;
      await pauseAfterFailure(context);
    }
    return err({ kind: 'unread', servers: server === null ? [] : [server] });
  };
}
