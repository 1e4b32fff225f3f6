import { deepEqual } from '#domain/base/equality.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isToken } from '#domain/base/token.ts';
import { contactStatus } from '#domain/cluster/raft/replica-status.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import { clientOver, undecoded } from '#collect/jetstream/client.ts';
import { listedStreamInfo } from '#wire/listed.ts';
import { apiCost, trafficOf } from './api-cost.ts';
import type { ConsumerLookupsDeps } from './consumer-lookups.ts';

/** A stream without a leader does not reply, and the read of its account waits for this long. */
const deadlineMs = 750;

/**
 * Asks for single streams through their account's API, to learn whether the account is worth reading. That reply cannot
 * replace the read, because it has the messages of the leader alone, and the page shows those of each replica.
 */
export class StreamProbes {
  readonly #last = new Map<StreamKey, unknown>();
  /** The server logs each denial, so these are not asked for again. */
  readonly #denied = new Set<StreamKey>();

  constructor(private readonly deps: Pick<ConsumerLookupsDeps, 'apiRoute' | 'budget' | 'echo'>) {}

  keepOnly(streams: readonly StreamKey[]): void {
    for (const stream of this.#last.keys()) if (!streams.includes(stream)) this.#last.delete(stream);
  }

  /** Whether the stream is in sync and as it was when last asked. `false` also if that cannot be told. */
  async isAtRest(stream: StreamKey): Promise<boolean> {
    const [before, now] = [this.#last.get(stream), await this.#read(stream)];
    this.#last.set(stream, now);
    return now !== null && deepEqual(before, now);
  }

  async #read(stream: StreamKey): Promise<object | null> {
    const { apiRoute, budget, echo } = this.deps;
    const { account, domain, name } = streamPlace(stream);
    // The read that this would save has no echo.
    const route = echo.isStored(account) ? null : apiRoute(account, domain);
    if (route === null || this.#denied.has(stream) || !isToken(name)) return null;
    const answer = await clientOver(route).request(['STREAM', 'INFO', name], '', undecoded, deadlineMs);
    if (!answer.ok) {
      if (answer.error.kind === 'denied') this.#denied.add(stream);
      return null;
    }
    budget.charge(apiCost(budget, trafficOf([answer.value])));
    const info = listedStreamInfo(answer.value);
    return info?.kind === 'reported' ? restingPart(info.detail) : null;
  }
}

/** Without the ages, which always change. `null`: a replica is not in sync. */
function restingPart({ created, config, state, group, mirror, sources }: ReportedStream): object | null {
  const peers = group?.replicas ?? [];
  if (group?.leader === null || peers.some((peer) => !peer.current || contactStatus(peer).kind !== 'fresh'))
    return null;
  const upstreams = [mirror, ...sources].map((one) => [one?.lag, one?.error]);
  return { created, config, state, upstreams, leader: group?.leader, peers: peers.map(({ name }) => name) };
}
