import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { ConsumerReader, ReadContext } from '#commands/messages/consumer-reader.ts';
import { placeConsumer } from '#commands/messages/placed-consumer.ts';
import { digested } from './digest.ts';
import { hindranceOf, maxFailures, mayPass, pauseAfterFailure, type ReplicaReader, type Tried } from './reader.ts';

/** Reads a replica through a temporary consumer. After a fault, a new one continues where it stopped. */
export function consumerReader(context: ReadContext, maxInactivity: DurationMs): ReplicaReader<ServerName | null> {
  return async (server, { from, to }, take) => {
    let next = from;
    let failures = 0;
    const drain = async (reader: ConsumerReader): Tried<null> => {
      for (let ahead = reader.next(to - next + 1); ;) {
        const read = await ahead;
        if (!read.ok) return err(hindranceOf(read.error));
        next = reader.isAtEnd ? Infinity : Number(read.value.at(-1)?.seq) + 1;
        failures = 0;
        if (next <= to) ahead = reader.next(to - next + 1);
        // Lets the request leave, so that the server reads on meanwhile.
        await Promise.resolve();
        const batch = read.value.filter(({ seq }) => Number(seq) <= to).map(digested);
        if (batch.length === 0 || !(await take(batch)) || next > to) return ok(null);
      }
    };
    for (; failures < maxFailures && !context.signal.aborted; failures += 1) {
      const placed = await placeConsumer(context, { server, from: next, filter: '', maxInactivity });
      if (placed.ok) {
        if (placed.value === null) break;
        const read = await drain(placed.value);
        await placed.value.delete();
        if (read.ok || !mayPass(read.error)) return read;
      } else {
        const why = hindranceOf(placed.error);
        if (!mayPass(why)) return err(why.kind === 'refused' ? { ...why, kind: 'consumerRefused' } : why);
      }
      await pauseAfterFailure(context);
    }
    return err({ kind: 'unread', servers: server === null ? [] : [server] });
  };
}
