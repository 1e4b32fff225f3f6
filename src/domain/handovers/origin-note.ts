import type { Command } from '#domain/actions/commands/command.ts';
import { createConsumerAgain, createStreamAgain } from '#domain/actions/expected/create-again.ts';
import { approximate } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { isLasting, isOfCopy } from '#domain/cluster/model/consumer-plan.ts';
import { maxCarriedConsumers, type KeptConsumer } from './consumers.ts';

/** What a failover needs to know of a mirror's origin, which can no longer be asked by then. */
export interface OriginNote {
  readonly origin: StreamKey;
  /** As JSON. */
  readonly settings: string;
  readonly lastSeq: number;
  /** The first sequence that a consumer had still to process. */
  readonly firstNeeded: number;
  readonly seenAt: LocalMs;
  readonly consumers: readonly KeptConsumer[];
}

/**
 * The note of a stream as this model shows it. A consumer that the model lacks is kept from the earlier note, unless the
 * model is known to have them all. `null`: the stream has no leader that responds.
 */
export function noteOf(origin: StreamKey, model: ClusterModel, earlier: OriginNote | undefined): OriginNote | null {
  const stream = model.streams.get(origin);
  if (model.link !== 'live' || !stream?.config || !stream.state || stream.group.leadership.kind !== 'led') return null;
  const rows = model.consumersByStream.get(origin)?.rows ?? [];
  const isWhole = stream.consumers?.complete === true && rows.length === stream.consumers.count;
  const known = new Map(earlier?.consumers.map((one) => [one.name, one]));
  const consumers = new Map(isWhole ? [] : known);
  for (const row of rows) {
    const { name, config, delivered } = row;
    const isCarried = config !== null && isLasting(row) && !isOfCopy(config);
    const fresh = isCarried && {
      name,
      settings: settingsOf(createConsumerAgain(origin, name, config, null)),
      floor: approximate(floorOf(row) ?? known.get(name)?.floor ?? 0),
      delivered: approximate(delivered.streamSeq),
    };
    const kept = config === null ? known.get(name) : fresh;
    if (kept) consumers.set(name, kept);
  }
  const lastSeq = approximate(stream.state.lastSeq);
  const idle = new Set<string>(
    rows.flatMap(({ name, pending, ackPending }) => (pending === 0 && ackPending === 0 ? name : [])),
  );
  const floors = [...consumers.values()].flatMap(({ name, floor }) => (idle.has(name) ? [] : floor));
  return {
    origin,
    settings: settingsOf(createStreamAgain(origin, stream.config)),
    lastSeq,
    firstNeeded: Math.max(approximate(stream.state.firstSeq), floors.reduce((a, b) => Math.min(a, b), lastSeq) + 1),
    seenAt: stream.asOf ?? model.now,
    consumers: [...consumers.values()].slice(0, maxCarriedConsumers + 1),
  };
}

const settingsOf = (creation: Command) => ('config' in creation ? creation.config : '{}');
