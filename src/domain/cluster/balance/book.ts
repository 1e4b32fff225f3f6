import { approximate, type Count } from '#domain/base/count.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import { reportedStreams } from '#domain/cluster/assembly/reports.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type {
  ClusterModel,
  ConsumerModel,
  ConsumerSource,
  ConsumerSet,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { consumersGone, noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import type { ConsumerBalance, StreamBalance } from './balance.ts';
import { ConsumerLedger } from './consumer-ledger.ts';
import { CopyBook } from './copies/copy-book.ts';
import { isUpstream } from './hidden-readers.ts';
import type { ConsumerReading, StreamReading } from './reading.ts';
import { StreamLedger } from './stream-ledger.ts';
import { writesOf } from './writes.ts';

/** Readings are taken no more often than this, and less often in a cluster whose polls are rare anyway (ms). */
const period = { least: 1500, perRow: 0.2, most: 10_000 } as const;

interface EnteredConsumers {
  readonly reports: ConsumerSet;
  /** Of those that have a leader. */
  readonly ledgers: readonly ConsumerLedger[];
  /** The stream's last sequence then. `null`: a reading waits for one of the stream, or is ahead of it. */
  readonly settledAt: Count | null;
}

/** The ledgers of all streams and consumers. It needs no poll of its own. */
export class BalanceBook {
  /** Changes whenever a balance may have. */
  version = 0;
  readonly copies = new CopyBook();
  readonly #streams = new Map<StreamKey, StreamLedger>();
  readonly #consumers = new Map<ConsumerKey, ConsumerLedger>();
  readonly #awaiting = new WeakMap<ConsumerLedger, ConsumerReading>();
  readonly #entered = new Map<StreamKey, EnteredConsumers>();
  /** Always the latest: an older one would keep all the replies that it was made from in memory. */
  #model: ClusterModel | null = null;
  #readAt = Number.NEGATIVE_INFINITY;

  get streamLedgers(): ReadonlyMap<StreamKey, StreamLedger> {
    return this.#streams;
  }

  get consumerLedgers(): ReadonlyMap<ConsumerKey, ConsumerLedger> {
    return this.#consumers;
  }

  /** Call with every model. */
  observe(model: ClusterModel): void {
    const wait = Math.min(period.most, period.least + period.perRow * (model.streams.size + model.consumers.size));
    this.#model = model;
    if (Math.abs(model.now - this.#readAt) < wait) return;
    this.#readAt = model.now;
    this.version += 1;
    for (const key of this.#streams.keys()) if (!model.streams.has(key)) this.#streams.delete(key);
    for (const key of this.#entered.keys()) if (!model.consumersByStream.has(key)) this.#forgetAllBut(key, noConsumers);
    for (const [stream, stamp] of reportedStreams(model)) this.#enterStream(stream, stamp);
    this.copies.enter(model, this.#streams);
    for (const stream of model.streams.values()) {
      const ledger = this.#streams.get(stream.key);
      if (ledger === undefined) continue;
      const reports = model.consumersByStream.get(stream.key);
      // A lookup has no state of the stream beside it.
      const own = reports ? this.#enterConsumers(stream.key, reports.polled ?? reports, ledger) : [];
      const isListed = stream.consumers?.complete === true && stream.consumers.count === own.length;
      const isReadUnseen = stream.config?.retention !== 'limits' && isUpstream(model, stream);
      ledger.enterConsumers(own, isListed && !isReadUnseen);
      ledger.enterWrites(writesOf(model, stream, own));
    }
  }

  /** `model`: a tenant's, which has less of the servers. */
  stream(key: StreamKey, model = this.#model): StreamBalance | null {
    const stream = model?.streams.get(key);
    return (model && stream && this.#streams.get(key)?.balanceIn(model, stream, this.copies.of(key, model))) ?? null;
  }

  consumer(key: ConsumerKey): ConsumerBalance | null {
    return this.#consumers.get(key)?.balance ?? null;
  }

  /** Keeps its identity until one of the ledgers of this stream's consumers changes. */
  revisionOf(stream: StreamKey): object | undefined {
    return this.#entered.get(stream);
  }

  #enterStream({ key, created, config, state, group }: StreamModel, stamp: Stamp | null): void {
    if (stamp === null || config === null || state === null || group.leadership.kind !== 'led') return;
    const known = this.#streams.get(key);
    if (known?.created !== created) this.#streams.set(key, new StreamLedger(created, { stamp, config, state }));
    else if (stamp.at > known.latest.stamp.at) known.enter({ stamp, config, state });
  }

  /** Returns the ledgers of those that have a leader. */
  #enterConsumers(key: StreamKey, reports: ConsumerSet, ofStream: StreamLedger): readonly ConsumerLedger[] {
    const known = this.#entered.get(key);
    const { lastSeq } = ofStream.latest.state;
    if (known?.reports === reports && known.settledAt !== null && known.settledAt <= lastSeq) return known.ledgers;
    this.#forgetAllBut(key, reports);
    let unsettled = 0;
    const ledgers = reports.rows
      .map((row, index) => {
        const source = reports.sources[index];
        if (source == null || row.pending === null) {
          const silent = this.#consumers.get(row.key);
          if (silent) silent.wasSilent = true;
          return undefined;
        }
        const ledger = this.#enterConsumer(row, source, ofStream);
        const isEntered = ledger !== undefined && ledger.latest.stamp.at >= source.stamp.at;
        if (!isEntered || ledger.ahead > 0 || row.delivered.streamSeq > lastSeq) unsettled += 1;
        return ledger;
      })
      .filter((ledger) => ledger !== undefined)
      // The copy has no spare room.
      .slice();
    this.#entered.set(key, { reports, ledgers, settledAt: unsettled === 0 ? lastSeq : null });
    return ledgers;
  }

  #enterConsumer(row: ConsumerModel, source: ConsumerSource, ofStream: StreamLedger): ConsumerLedger | undefined {
    let ledger = this.#consumers.get(row.key);
    ledger?.compareWith(ofStream.latest);
    const isNew = ledger === undefined || source.stamp.at > ledger.latest.stamp.at;
    const latest = isNew ? readingOf(row, source, ofStream) : null;
    const reading = ledger && latest?.isOneReply === false ? this.#enclosed(ledger, latest, ofStream.latest) : latest;
    if (reading !== null && ledger?.continuesWith(reading) === true) ledger.enter(reading);
    else if (reading !== null) this.#consumers.set(row.key, (ledger = new ConsumerLedger(reading, ledger)));
    return ledger;
  }

  #forgetAllBut(stream: StreamKey, { rows }: ConsumerSet): void {
    for (const key of consumersGone(this.#entered.get(stream)?.reports.rows ?? [], rows)) this.#consumers.delete(key);
    this.#entered.delete(stream);
  }

  /** A consumer that was reported without its stream waits for the stream's next reading. */
  #enclosed(ledger: ConsumerLedger, latest: ConsumerReading, streamAfter: StreamReading): ConsumerReading | null {
    const reading = this.#awaiting.get(ledger) ?? latest;
    if (streamAfter.stamp.at <= reading.stamp.at) {
      this.#awaiting.set(ledger, reading);
      return null;
    }
    this.#awaiting.delete(ledger);
    return { ...reading, streamAfter };
  }
}

function readingOf(
  row: ConsumerModel,
  { stamp, state: beside }: ConsumerSource,
  ledger: StreamLedger,
): ConsumerReading | null {
  const { config, pending, ackPending } = row;
  if (config === null || pending === null) return null;
  const isOneReply = typeof beside === 'object';
  const stream = isOneReply ? { stamp, config: ledger.latest.config, state: beside } : ledger.readingBefore(beside);
  if (stream === undefined) return null;
  return {
    stamp,
    row,
    config,
    pending: approximate(pending),
    outstanding: approximate(ackPending),
    stream,
    streamAfter: stream,
    isOneReply,
  };
}
