import type { ServerName, StreamKey } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import { reportedStreams } from '../assembly/reports';
import { blockKey, type Inventory, type RememberedStream } from '../inventory/inventory';
import type { ClusterModel } from '../model/cluster-model';
import { isReported, type Damage } from './compare';
import { isHeld, keyOfHeld, type HeldStream, type Loss } from './loss';
import { areStartsKnown } from './restarts';
import {
  advance,
  doubtAbout,
  gone,
  isDropped,
  justStarted,
  lossOf,
  watch,
  withRestarts,
  type WatchedStream,
} from './watched-stream';

/** Whether a request since that time explains the damage to a stream. */
export type DamageExplainer = (stream: StreamKey, damage: Damage, since: LocalMs) => boolean;

/** The record of a request may come later than its effect, and a recovering store looks short (ms). */
const settlingTime: Readonly<Record<Damage, DurationMs>> = {
  gone: 6000,
  replaced: 6000,
  rewound: 15_000,
  thinned: 15_000,
};

/** Follows what each stream holds, and finds what a restart has taken from it. */
export class LossWatch {
  /** What streams held that look damaged after a restart, while that is not certain. */
  doubted: readonly HeldStream[] = [];
  readonly #streams = new Map<StreamKey, WatchedStream>();

  /** Compares with what an earlier run saw, from the next model on. */
  recall(streams: readonly RememberedStream[]): void {
    for (const held of streams.filter(isHeld)) {
      const key = keyOfHeld(held);
      if (held.lastSeen < (this.#streams.get(key)?.knownSince ?? Infinity)) this.#streams.set(key, watch(held));
    }
  }

  /** Returns the new losses. Call with a live model and the inventory that was made from it. */
  observe(model: ClusterModel, inventory: Inventory, isExplained: DamageExplainer): readonly Loss[] {
    for (const [stream, stamp] of reportedStreams(model)) {
      const held = inventory.blocks.get(blockKey(stream.domain, stream.account))?.get(stream.name);
      const watched = this.#streams.get(stream.key);
      if (stamp === null || held === undefined || !isReported(stream)) {
        if (watched?.doubt?.damage === 'gone') watched.doubt = null;
      } else if (watched === undefined) {
        if (isHeld(held)) this.#streams.set(stream.key, watch(held));
      } else if (!isHeld(held) && held.created === watched.held.created) this.#streams.delete(stream.key);
      else {
        watched.doubt = doubtAbout(watched, stream, stamp.at, model.now);
        const { leadership } = stream.group;
        if (watched.doubt === null && leadership.kind === 'led' && isHeld(held))
          advance(watched, held, { server: leadership.by, id: stamp.id });
      }
    }
    for (const [key, watched] of this.#streams) if (!model.streams.has(key)) watched.doubt = gone(watched, model.now);
    return this.#settle(model, isExplained);
  }

  /** The losses if no more streams will be reported than are now. */
  giveUp(model: ClusterModel): readonly Loss[] {
    return [...this.#streams].flatMap(([key, watched]) => {
      const doubt = isReported(model.streams.get(key)) ? watched.doubt : gone(watched, model.now);
      return doubt ? lossOf(watched, withRestarts(model, watched, doubt), model.now) : [];
    });
  }

  #settle(model: ClusterModel, isExplained: DamageExplainer): readonly Loss[] {
    const losses: Loss[] = [];
    const doubted: HeldStream[] = [];
    let dropping: ReadonlySet<ServerName> | undefined;
    const settled: StreamKey[] = [];
    for (const [key, watched] of this.#streams) {
      if (watched.doubt === null) continue;
      const { held } = watched;
      const doubt = (watched.doubt = withRestarts(model, watched, watched.doubt));
      const { damage, since, asOf, servers } = doubt;
      if (since === null || asOf - since < settlingTime[damage]) {
        if (servers.length > 0) doubted.push(held);
        continue;
      }
      if (!isExplained(key, damage, held.lastSeen)) {
        const started = servers.length === 0 && isDropped(damage) ? justStarted(model, watched, since) : [];
        const blamed = [...servers, ...started.filter((name) => (dropping ??= this.#serversThatDrop()).has(name))];
        if (blamed.length === 0 && (started.length > 0 || !areStartsKnown(model, held, since))) continue;
        losses.push(...lossOf(watched, { ...doubt, servers: blamed }, model.now));
      }
      settled.push(key);
    }
    for (const key of settled) this.#streams.delete(key);
    this.doubted = doubted;
    return losses;
  }

  /** The servers that miss at least half of their streams. Fewer may have been deleted in an account that is not heard. */
  #serversThatDrop(): ReadonlySet<ServerName> {
    const balance = new Map<ServerName, number>();
    for (const { held, doubt } of this.#streams.values())
      for (const name of held.holders)
        balance.set(name, (balance.get(name) ?? 0) + (doubt && isDropped(doubt.damage) ? 1 : -1));
    return new Set([...balance].flatMap(([name, missing]) => (missing >= 0 ? [name] : [])));
  }
}
