import type { FatesQuery } from '#contract/features/failures.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { courseAt } from '#domain/cluster/balance/course.ts';
import type { ClusterModel, ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { fateOf, fateOrder, maxListedFates, type MessageFates } from '#domain/failures/fate.ts';
import { compareNames } from '#lib/compare-names.ts';
import { oncePer } from '#lib/once-per.ts';
import { sleep } from '#lib/waiting.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';

/** A server moves the ack floor before it sends the advisory, and the two take different ways (ms). */
const advisoryDelay: DurationMs = 250;

/** Without Conclave's own consumers, and those that the servers create for mirrors and sources. */
const ofApplications = oncePer((rows: readonly ConsumerModel[]) =>
  rows.filter(({ name, config }) => !isReader(name) && !config?.other['direct'] && !config?.other['sourcing']),
);

/** What the polls and the advisories tell of each message. It asks the servers nothing about them. */
export async function readFates(
  { model: latest, clock, modules }: ModuleContext,
  { messages, isFailedOnly }: FatesQuery,
): Promise<readonly MessageFates[]> {
  const { failures: ledger, clients, activity } = modules.get(ActivityModule);
  const ledgers = modules.get(BalancesModule).book.consumerLedgers;
  const model = latest();
  // The courses must be those of this model, and the ledger of failures must be later.
  const streams = new Map(
    [...new Set(messages.map(({ stream }) => stream))].map((key) => {
      const lastSeq = model.streams.get(key)?.state?.lastSeq ?? 0;
      const rows = ofApplications(consumersOf(model, key)).filter((row) => !isFailedOnly || ledger.has(row.key));
      const consumers = rows.map((row) => ({
        row,
        course: courseAt({ row, at: row.asOf, lastSeq }, ledgers.get(row.key)?.followed),
      }));
      return [key, consumers];
    }),
  );
  if (!isFailedOnly) await sleep(clock, advisoryDelay);

  const purges = [...activity.log.rows.values()].filter(({ kind }) => kind === 'streamPurged');
  const wasPurged = (key: StreamKey, since: number) =>
    purges.some(({ place, at }) => place?.kind === 'stream' && place.stream === key && at >= since);
  return messages.map((message) => {
    const stream = model.streams.get(message.stream);
    const consumers = streams.get(message.stream) ?? [];
    const storedAt = message.time + (stream?.clockShift ?? 0);
    const common = {
      ledger,
      storedAt,
      completeSince: stream && !isFailedOnly ? clients.failuresCompleteSince(stream.account) : null,
      mayBePurged: stream?.config?.other['allow_rollup_hdrs'] === true || wasPurged(message.stream, storedAt),
    };
    const fates = consumers
      .map((one) => ({ ...fateOf(message, { ...common, ...one }), consumer: one.row.name }))
      .filter(({ state }) => !isFailedOnly || state === 'failed')
      .sort((a, b) => fateOrder.indexOf(a.state) - fateOrder.indexOf(b.state) || compareNames(a.consumer, b.consumer));
    return {
      fates: fates.slice(0, maxListedFates),
      more: Math.max(fates.length - maxListedFates, 0),
      isPartial: !areAllReported(model, message.stream),
      asOf: consumers.reduce<LocalMs | null>((at, { row }) => localMs(Math.min(at ?? Infinity, row.asOf)), null),
    };
  });
}

function areAllReported(model: ClusterModel, key: StreamKey): boolean {
  const counted = model.streams.get(key)?.consumers;
  return counted?.complete === true && counted.count <= consumersOf(model, key).length;
}
