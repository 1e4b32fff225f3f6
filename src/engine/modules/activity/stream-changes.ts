import { betweenServers } from '#domain/actions/audit/activity.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { isUnavailable } from '#domain/cluster/incidents/impact.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ActivityLog } from './activity-log.ts';
import type { ActivitySubject } from './activity-subject.ts';

interface KnownStream {
  readonly created: StreamModel['created'];
  /** As of the last time that it had all its replicas and no more. */
  servers: readonly ServerName[] | null;
  /** `unseen`: Conclave has not watched it all the time since. */
  downSince: LocalMs | 'unseen' | null;
}

/** Lists the outages and moves of the streams that have been seen with a leader. */
export class StreamChanges {
  readonly #known = new Map<StreamKey, KnownStream>();
  /** Those that an earlier run left unavailable. */
  readonly #wereDown = new Set<StreamKey>();

  constructor(private readonly log: ActivityLog) {}

  wasDown(key: StreamKey): void {
    if (this.#known.get(key)?.downSince == null) this.#wereDown.add(key);
  }

  compare({ streams, link, now }: ClusterModel, previous: ClusterModel | null): void {
    if (link !== 'live') {
      for (const known of this.#known.values()) known.downSince &&= 'unseen';
      return;
    }
    for (const key of this.#wereDown) {
      const stream = streams.get(key);
      if (stream?.group.leadership.kind !== 'led' || isUnavailable(stream)) continue;
      this.#wereDown.delete(key);
      this.log.add({ kind: 'streamAvailable', at: now, ...targetOf(stream) });
    }
    if (streams === previous?.streams) return;
    for (const [key, stream] of streams) if (stream !== previous?.streams.get(key)) this.#see(stream, now);

    for (const key of this.#known.keys()) if (!streams.has(key)) this.#known.delete(key);
  }

  #see(stream: StreamModel, at: LocalMs): void {
    const known = this.#known.get(stream.key);
    if (isUnavailable(stream)) {
      if (known?.downSince !== null) return;
      known.downSince = unavailableSince(stream, at);
      this.log.add({ kind: 'streamUnavailable', at: known.downSince, ...targetOf(stream) });
    } else if (stream.group.leadership.kind === 'led') {
      if (known?.downSince != null) {
        const since = known.downSince === 'unseen' ? at : known.downSince;
        this.log.add({ kind: 'streamAvailable', at, since, ...targetOf(stream) });
        known.downSince = null;
      }
      if (known && !isCreatedAgain(known, stream)) this.#compareServers(known, stream, at);
      else this.#known.set(stream.key, { created: stream.created, servers: settledServers(stream), downSince: null });
    }
  }

  #compareServers(known: KnownStream, stream: StreamModel, at: LocalMs): void {
    const [before, servers] = [known.servers, settledServers(stream)];
    known.servers = servers ?? before;
    if (before === null || servers === null) return;
    const [from, to] = [onlyIn(before, servers), onlyIn(servers, before)];
    if ((from ?? to) !== null) this.log.add({ kind: 'streamMoved', at, from, to, ...targetOf(stream) });
  }
}

/** A failure is noticed within this time, so an earlier one is not the cause (ms). */
const timeToNotice: DurationMs = 30_000;

/** As for an incident: from the last response of the server that failed, or else from the loss of its leader. */
function unavailableSince({ replicas, group: { leadership } }: StreamModel, now: LocalMs): LocalMs {
  const silences = replicas.flatMap(({ presence }) => (presence.kind === 'silent' ? presence.since : []));
  const times = [Math.max(...silences), leadership.kind === 'electing' ? leadership.since : null];
  return localMs(times.find((time) => time !== null && now - time <= timeToNotice) ?? now);
}

/** Replicas of one stream report times of creation that are moments apart. */
function isCreatedAgain(known: KnownStream, { created }: StreamModel): boolean {
  return Math.abs((known.created ?? 0) - (created ?? 0)) > 1000;
}

function settledServers({ replicas, configuredReplicas, group }: StreamModel): readonly ServerName[] | null {
  const servers = replicas.map(({ server }) => server).filter((server) => server !== null);
  const isSettled =
    group.desired === null && replicas.length === configuredReplicas && servers.length === replicas.length;
  return isSettled ? servers : null;
}

function onlyIn(servers: readonly ServerName[], others: readonly ServerName[]): string | null {
  return servers.filter((server) => !others.includes(server)).join(betweenServers) || null;
}

export function targetOf({ key, accountName, name }: StreamModel): ActivitySubject {
  return { subject: `${accountName}/${name}`, place: { kind: 'stream', stream: key } };
}
