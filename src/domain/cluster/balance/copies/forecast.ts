import { approximate } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import type { CopyForecast } from './copy-balance.ts';
import type { WatchedUpstream } from './watched-upstream.ts';

interface Standstill {
  /** The upstream's sequence up to which the link has read. */
  readonly position: number;
  /** When it last read anything, or was last known to have nothing to read. */
  readonly since: LocalMs;
  readonly now: LocalMs;
}

/** How much waits for a link that copies nothing, and for how long the upstream can keep it. */
export function forecastOf(upstream: WatchedUpstream, { position, since, now }: Standstill): CopyForecast {
  const { config, state, stamp } = upstream.latest;
  const perMs = (upstream.rate ?? 0) / 1000;
  // An upstream that is cut off is assumed to go on as before.
  const unseen = upstream.isInView ? 0 : perMs * Math.max(0, now - stamp.at);
  const backlog = excess(state.lastSeq, position) + unseen;
  const { maxMessages, maxBytes, maxAge, discard, retention } = config;
  const capacities = {
    max_msgs: maxMessages === 'unlimited' ? Infinity : approximate(maxMessages),
    max_bytes:
      maxBytes === 'unlimited' || !upstream.messageSize ? Infinity : approximate(maxBytes) / upstream.messageSize,
  };
  // With `discard: new`, a full upstream refuses messages and keeps those that it has.
  const untilFull = (capacity: number) => {
    if (discard === 'new' || capacity === Infinity) return Infinity;
    return backlog > capacity ? 0 : (capacity - backlog) / perMs;
  };
  const isFilling = backlog > 0 || perMs > 0;
  const losses = [
    { setting: 'max_msgs', left: untilFull(capacities.max_msgs) },
    { setting: 'max_bytes', left: untilFull(capacities.max_bytes) },
    { setting: 'max_age', left: maxAge === 'unlimited' || !isFilling ? Infinity : Math.max(0, since + maxAge - now) },
    { setting: 'retention', left: retention === 'interest' && state.consumers === 0 && isFilling ? 0 : Infinity },
  ] as const;
  const [loss = null] = losses.filter(({ left }) => Number.isFinite(left)).toSorted((a, b) => a.left - b.left);
  const stored = Math.min(approximate(state.messages) + unseen, capacities.max_msgs, capacities.max_bytes);
  return { waiting: Math.round(Math.min(backlog, stored)), loss };
}
