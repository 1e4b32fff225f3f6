import { add, type Count } from '#domain/base/count.ts';
import { consumerKey, streamKey, streamPlace } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { advisoryFilterOf } from '#domain/failures/advisory-streams.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { SequenceRange } from '#domain/messages/reading/messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { accountEvents } from '#wire/client-event.ts';
import { readBatch, unasked } from '#commands/account/content-access.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { batchBytes, leaderReadMessages, scanLeader } from '#commands/messages/scan-forward.ts';

const events = accountEvents(() => null);

/** Reads the next few advisories of an application's stream into the ledger. Returns the sequence to go on with. */
export function readAdvisories(
  deps: PipelineDeps,
  ledger: FailureLedger,
  stream: StreamModel,
  { from, to }: SequenceRange,
): Queried<Count> {
  const filter = advisoryFilterOf(stream);
  return readBatch(deps, unasked, stream.key, async (apart) => {
    const request = { from, upTo: to, filter, maxMessages: 4 * leaderReadMessages, maxBytes: batchBytes };
    const scan = await scanLeader(apart, streamPlace(stream.key), request, new AbortController().signal);
    if (!scan.ok) return scan;
    for (const stored of scan.value.messages) {
      const read = events.read(stored.body);
      const advisory = read.ok ? read.value : null;
      if (advisory?.kind !== 'failedMessage' || advisory.consumer === null || isReader(advisory.consumer)) continue;
      const { sequence, event, deliveries, why, time } = advisory;
      const consumer = consumerKey(streamKey(advisory.domain, stream.account, advisory.stream), advisory.consumer);
      const at = localMs(Math.min(stored.time + stream.clockShift, deps.clock.now()));
      ledger.report({ consumer, sequence, event, deliveries, why, time, at });
    }
    const last = scan.value.messages.at(-1);
    return ok(add(scan.value.more && last ? last.seq : to, 1));
  });
}
