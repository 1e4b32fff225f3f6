import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { reportedStreams } from '#domain/cluster/assembly/reports.ts';
import { blockKey, type Inventory, type RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isReported, type Damage } from './compare.ts';
import { isHeld, keyOfHeld, type HeldStream, type Loss } from './loss.ts';
import { mayBeOnDisk } from './on-disk.ts';
import { areStartsKnown } from './restarts.ts';
import {
  advance,
  doubtAbout,
  gone,
  isDropped,
  justStarted,
  keptItsLeader,
  lossOf,
  vanishing,
  watch,
  withRestarts,
  type WatchedStream,
} from './watched-stream.ts';

/** Whether a request since that time explains the damage to a stream. */
export type DamageExplainer = (stream: StreamKey, damage: Damage, since: LocalMs) => boolean;

/** What Conclave knows about a stream beyond the model. */
export interface LossWitness {
  readonly isExplained: DamageExplainer;
  /** Whether its servers no longer run JetStream for its account. */
  readonly isAccountOff: (held: HeldStream) => boolean;
  /** Whether Conclave would have learned of its deletion at any time since it was last seen, and has not. */
  readonly wasNotDeleted: (held: HeldStream) => boolean;
  /** At least this many of its messages wait for a long-lived consumer. `null`: its consumers are not known just now. */
  readonly unreadIn: (stream: StreamKey) => number | null;
}

/** The record of a request may come later than its effect, and a recovering store looks short (ms). */
const settlingTime: Readonly<Record<Damage, DurationMs>> = {
  gone: 6000,
  replaced: 6000,
  rewound: 15_000,
  thinned: 15_000,
};

/** Follows what each stream holds, and finds what it has lost without a request. */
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
  observe(model: ClusterModel, inventory: Inventory, witness: LossWitness): readonly Loss[] {
    for (const [stream, stamp] of reportedStreams(model)) {
      const remembered = inventory.blocks.get(blockKey(stream.domain, stream.account))?.get(stream.name);
      const watched = this.#streams.get(stream.key);
      if (stamp === null || remembered === undefined || !isReported(stream)) {
        if (watched?.doubt?.damage === 'gone') watched.doubt = null;
        continue;
      }
      const unread = remembered.isVolatile ? (witness.unreadIn(stream.key) ?? watched?.unread) : undefined;
      const held = unread ? { ...remembered, isVolatile: undefined } : remembered;
      if (watched === undefined) {
        if (isHeld(held)) this.#streams.set(stream.key, { ...watch(held), unread });
        continue;
      }
      // A stream may turn out to be in memory only when its configuration has been read.
      const isCache = !isHeld(held) && watched.unread === undefined && held.created === watched.held.created;
      watched.doubt = isCache ? null : doubtAbout(watched, stream, stamp.at, model.now);
      const { leadership } = stream.group;
      // An older report is only the last one of a stream that is disappearing from its servers one after another.
      watched.isLeaderless = leadership.kind !== 'led' && leadership.kind !== 'unknown' && stamp.at >= leadership.since;
      if (watched.doubt !== null) continue;
      if (!isHeld(held)) this.#streams.delete(stream.key);
      else if (leadership.kind === 'led') advance(watched, held, { server: leadership.by, id: stamp.id }, unread);
    }
    for (const [key, watched] of this.#streams) if (!model.streams.has(key)) watched.doubt = gone(watched, model.now);
    return this.#settle(model, witness);
  }

  /** The losses if no more streams will be reported than are now. */
  giveUp(model: ClusterModel): readonly Loss[] {
    return [...this.#streams].flatMap(([key, watched]) => {
      const doubt = isReported(model.streams.get(key)) ? watched.doubt : gone(watched, model.now);
      return doubt && watched.onDiskAt === undefined
        ? lossOf(watched, withRestarts(model, watched, doubt), model.now)
        : [];
    });
  }

  #settle(model: ClusterModel, witness: LossWitness): readonly Loss[] {
    const losses: Loss[] = [];
    const doubted: HeldStream[] = [];
    let dropping: ReadonlySet<ServerName> | undefined;
    const settled: StreamKey[] = [];
    for (const [key, watched] of this.#streams) {
      if (watched.doubt === null) continue;
      const { held } = watched;
      const doubt = (watched.doubt = withRestarts(model, watched, watched.doubt));
      const { damage, since, asOf, servers } = doubt;
      if (damage === 'gone' && mayBeOnDisk(model, watched)) {
        doubted.push(held);
        continue;
      }
      if (since === null || asOf - since < settlingTime[damage]) {
        if (servers.length > 0) doubted.push(held);
        continue;
      }
      if (!witness.isExplained(key, damage, held.lastSeen)) {
        const started = servers.length === 0 && isDropped(damage) ? justStarted(model, watched, since) : [];
        const blamed = [...servers, ...started.filter((name) => (dropping ??= this.#serversThatDrop()).has(name))];
        if (damage === 'gone' && servers.length === 0 && witness.isAccountOff(held))
          losses.push(vanishing(watched, doubt, model.now, true));
        else if (blamed.length > 0) losses.push(...lossOf(watched, { ...doubt, servers: blamed }, model.now));
        else if (started.length > 0 || !areStartsKnown(model, held, since)) continue;
        else if (damage === 'gone' && keptItsLeader(model, watched) && witness.wasNotDeleted(held))
          losses.push(vanishing(watched, doubt, model.now, false));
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
