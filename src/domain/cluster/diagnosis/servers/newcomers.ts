import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';

/** A replacement can be up before the loss of its predecessor is noticed (ms). */
const overlap: DurationMs = 10_000;

/** Tells which servers have joined since another left: it may have returned under a new name. */
export class Newcomers {
  /** `null`: it was there when Conclave connected. */
  #joined: ReadonlyMap<ServerName, LocalMs | null> | null = null;

  observe({ servers, now }: ClusterModel): void {
    const before = this.#joined;
    const joinedAt = (name: ServerName) => (before?.has(name) === false ? now : (before?.get(name) ?? null));
    this.#joined = new Map([...servers.keys()].map((name) => [name, joinedAt(name)]));
  }

  since(left: LocalMs, gone: ServerModel, { servers }: ClusterModel): readonly ServerName[] {
    const isRecent = (time: LocalMs | null | undefined) => time != null && time >= left - overlap;
    return [...servers.values()]
      .filter(({ cluster, presence }) => cluster === (gone.cluster ?? cluster) && isResponding(presence))
      .filter(({ name, upSince }) => isRecent(this.#joined?.get(name)) && (upSince === null || isRecent(upSince)))
      .map(({ name }) => name);
  }
}
