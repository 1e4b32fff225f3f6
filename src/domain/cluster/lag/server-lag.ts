import type { ServerName } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { lagStandingOf, messageLagOf } from './board.ts';
import type { LagHistory } from './history.ts';

/** The lag of the replicas that one server holds of replicated streams. */
export interface ServerLag {
  readonly server: ServerName;
  readonly replicas: number;
  /** Replicas that lag now, by an exact number or an upper bound. */
  readonly behind: number;
  /** Replicas whose lag is unknown. */
  readonly unknown: number;
  /** Replicas that lack messages which they will not fetch. Their lag may be 0, so they are counted only here. */
  readonly damaged: number;
  /** The largest lag of a replica now. `isBound`: its server has not reported, so it is behind by at most this much. */
  readonly worst: { readonly messages: number; readonly isBound: boolean } | null;
  /** The largest lag in the history. */
  readonly peak: { readonly messages: number; readonly at: LocalMs } | null;
}

type Tally = { -readonly [Field in keyof ServerLag]: ServerLag[Field] };

/** One row for each server that holds a replica of a replicated stream. */
export function lagByServer(model: ClusterModel, history: LagHistory): ReadonlyMap<ServerName, ServerLag> {
  const tallies = new Map<ServerName, Tally>();
  for (const { key, replicas } of model.streams.values()) {
    if (replicas.length < 2) continue;
    for (const replica of replicas) {
      const { server, store } = replica;
      if (server === null) continue;
      const tally = tallies.get(server) ?? {
        server,
        replicas: 0,
        behind: 0,
        unknown: 0,
        damaged: 0,
        worst: null,
        peak: null,
      };
      tallies.set(server, tally);
      tally.replicas += 1;
      const peak = history.of(key, server)?.peak;
      if (peak && peak.value > (tally.peak?.messages ?? 0)) tally.peak = { messages: peak.value, at: localMs(peak.at) };
      const standing = lagStandingOf(replica);
      if (standing !== 'inSync') tally[standing] += 1;
      const messages = messageLagOf(replica) ?? 0;
      if (standing === 'behind' && messages > (tally.worst?.messages ?? 0))
        tally.worst = { messages, isBound: store.kind === 'atMost' };
    }
  }
  return tallies;
}

/** The row once it is no longer updated. Its past stays true. */
export function toStaleServerLag(lag: ServerLag): ServerLag {
  return { ...lag, behind: 0, unknown: lag.replicas, damaged: 0, worst: null };
}
