import { approximate } from '../../base/count';
import type { ConsumerKey, StreamKey } from '../../base/ids';
import { reportedConsumers, reportedStreams, stateBeside } from '../assembly/reports';
import type { Stamp } from '../facts/stamp';
import type { ClusterModel, ConsumerModel, StreamModel } from '../model/cluster-model';
import type { ConsumerBalance, StreamBalance } from './balance';
import { ConsumerLedger } from './consumer-ledger';
import { isUpstream } from './hidden-readers';
import type { ConsumerReading, StreamReading } from './reading';
import { StreamLedger } from './stream-ledger';
import { writesOf } from './writes';

/** Readings are taken no more often than this, and less often in a cluster whose polls are rare anyway (ms). */
const period = { least: 1500, perRow: 0.2, most: 10_000 } as const;

/** The ledgers of all streams and consumers. It needs no poll of its own. */
export class BalanceBook {
  /** Changes whenever a balance may have. */
  version = 0;
  readonly #streams = new Map<StreamKey, StreamLedger>();
  readonly #consumers = new Map<ConsumerKey, ConsumerLedger>();
  readonly #awaiting = new WeakMap<ConsumerLedger, ConsumerReading>();
  #model: ClusterModel | null = null;

  get streamLedgers(): ReadonlyMap<StreamKey, StreamLedger> {
    return this.#streams;
  }

  get consumerLedgers(): ReadonlyMap<ConsumerKey, ConsumerLedger> {
    return this.#consumers;
  }

  /** Call with every model. */
  observe(model: ClusterModel): void {
    const wait = Math.min(period.most, period.least + period.perRow * (model.streams.size + model.consumers.size));
    if (this.#model !== null && Math.abs(model.now - this.#model.now) < wait) return;
    this.#model = model;
    this.version += 1;
    for (const key of this.#streams.keys()) if (!model.streams.has(key)) this.#streams.delete(key);
    for (const key of this.#consumers.keys()) if (!model.consumers.has(key)) this.#consumers.delete(key);
    for (const [stream, stamp] of reportedStreams(model)) this.#enterStream(stream, stamp);
    const byStream = this.#enterConsumers(model);
    for (const stream of model.streams.values()) {
      const ledger = this.#streams.get(stream.key);
      const own = byStream.get(stream.key) ?? [];
      const isListed = stream.consumers?.complete === true && stream.consumers.count === own.length;
      const isReadUnseen = stream.config?.retention !== 'limits' && isUpstream(model, stream);
      ledger?.enterConsumers(own, isListed && !isReadUnseen);
      ledger?.enterWrites(writesOf(model, stream, own));
    }
  }

  /** `model`: a tenant's, which has less of the servers. */
  stream(key: StreamKey, model = this.#model): StreamBalance | null {
    const stream = model?.streams.get(key);
    return (model && stream && this.#streams.get(key)?.balanceIn(model, stream)) ?? null;
  }

  consumer(key: ConsumerKey): ConsumerBalance | null {
    return this.#consumers.get(key)?.balance ?? null;
  }

  #enterStream({ key, created, config, state, group }: StreamModel, stamp: Stamp | null): void {
    if (stamp === null || config === null || state === null || group.leadership.kind !== 'led') return;
    const known = this.#streams.get(key);
    if (known?.created !== created) this.#streams.set(key, new StreamLedger(created, { stamp, config, state }));
    else if (stamp.at > known.latest.stamp.at) known.enter({ stamp, config, state });
  }

  /** Returns those that have a leader, by stream. */
  #enterConsumers(model: ClusterModel): ReadonlyMap<StreamKey, readonly ConsumerLedger[]> {
    const byStream = new Map<StreamKey, ConsumerLedger[]>();
    for (const [row, stream, stamp] of reportedConsumers(model)) {
      const ofStream = this.#streams.get(stream.key);
      if (ofStream === undefined || stamp === null || row.pending === null) continue;
      let ledger = this.#consumers.get(row.key);
      ledger?.compareWith(ofStream.latest);
      const isNew = ledger === undefined || stamp.at > ledger.latest.stamp.at;
      const latest = isNew ? readingOf(row, stamp, ofStream, stateBeside(model, row, stream)) : null;
      const reading = ledger && latest?.isOneReply === false ? this.#enclosed(ledger, latest, ofStream.latest) : latest;
      if (reading !== null && ledger?.continuesWith(reading) === true) ledger.enter(reading);
      else if (reading !== null) this.#consumers.set(row.key, (ledger = new ConsumerLedger(reading)));
      const siblings = byStream.get(stream.key) ?? [];
      if (ledger !== undefined) siblings.push(ledger);
      byStream.set(stream.key, siblings);
    }
    return byStream;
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
  stamp: Stamp,
  ledger: StreamLedger,
  beside: ReturnType<typeof stateBeside>,
): ConsumerReading | null {
  const { config, pending, ackPending } = row;
  if (config === null || pending === null || beside === undefined) return null;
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
