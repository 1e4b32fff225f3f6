import * as v from 'valibot';
import { serverName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { maxStoredStreams, rememberedStream, storeStream } from '#domain/cluster/inventory/stored.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isBack, isCutShort, isReported } from './compare.ts';
import { isHeld, keyOfHeld, lossCauses, lossCodes, lossId, type Loss } from './loss.ts';

/** A cluster's losses, by {@link lossId}. Each function returns the same ledger if nothing changes. */
export interface Ledger {
  readonly open: ReadonlyMap<string, Loss>;
  /** When each has ended, so that neither another tab nor an old inventory brings it back. */
  readonly ended: ReadonlyMap<string, LocalMs>;
}

export const emptyLedger: Ledger = { open: new Map(), ended: new Map() };

const endKeptFor: DurationMs = 90 * 86_400_000;

export function withLosses(ledger: Ledger, losses: readonly Loss[]): Ledger {
  return mergeLedgers(ledger, { open: byId(losses), ended: emptyLedger.ended });
}

/** Adds what only `other` knows. */
export function mergeLedgers(ledger: Ledger, other: Ledger): Ledger {
  const ends = [...other.ended].filter(([id, at]) => at > (ledger.ended.get(id) ?? 0));
  const ended = ends.length === 0 ? ledger.ended : new Map([...ledger.ended, ...ends]);
  const isOpen = ([id, { held }]: readonly [string, Loss]) => held.lastSeen > (ended.get(id) ?? -Infinity);
  const added = [...other.open].filter(isOpen).filter(([id, { isPartial }]) => {
    const known = ledger.open.get(id);
    return known === undefined || !isOpen([id, known]) || (isPartial && !known.isPartial);
  });
  if (ends.length === 0 && added.length === 0) return ledger;
  return { open: new Map([...[...ledger.open].filter(isOpen), ...added].slice(0, maxStoredStreams)), ended };
}

export function endLosses(ledger: Ledger, isOver: (loss: Loss) => boolean, now: LocalMs): Ledger {
  const over = [...ledger.open].filter(([, loss]) => isOver(loss));
  // The clock may have been set back.
  const ended = new Map(over.map(([id, { held }]) => [id, localMs(Math.max(now, held.lastSeen))]));
  return mergeLedgers(ledger, { open: emptyLedger.open, ended });
}

/** Ends the losses whose messages are back. */
export function reviewLosses(ledger: Ledger, { streams, now }: ClusterModel): Ledger {
  const back = new Set<Loss>();
  const partial: Loss[] = [];
  for (const loss of ledger.open.values()) {
    const stream = streams.get(keyOfHeld(loss.held));
    if (!isReported(stream) || stream.group.leadership.kind !== 'led') continue;
    if (isBack(loss, stream, now)) back.add(loss);
    else if (!loss.isPartial && isCutShort(loss.held.state, stream.state)) partial.push({ ...loss, isPartial: true });
  }
  return withLosses(
    endLosses(ledger, (loss) => back.has(loss), now),
    partial,
  );
}

/** Plain JSON. */
export function storeLedger({ open, ended }: Ledger): unknown {
  return { open: [...open.values()].map((loss) => ({ ...loss, held: storeStream(loss.held) })), ended: [...ended] };
}

const time = v.pipe(v.number(), v.transform(localMs));
const storedLoss = v.object({
  code: v.picklist(lossCodes),
  held: rememberedStream,
  cause: v.optional(v.picklist(lossCauses)),
  servers: v.array(v.pipe(v.string(), v.transform(serverName))),
  at: time,
  messages: v.number(),
  isPartial: v.boolean(),
  consumers: v.optional(v.array(v.string())),
});
const storedLedger = v.fallback(
  v.object({ open: v.array(v.fallback(v.nullable(storedLoss), null)), ended: v.array(v.tuple([v.string(), time])) }),
  { open: [], ended: [] },
);

/** Invalid losses are left out. */
export function readLedger(stored: unknown): Ledger {
  const { open, ended } = v.parse(storedLedger, stored);
  const losses = open.flatMap((loss) => (loss && isHeld(loss.held) ? { ...loss, held: loss.held } : []));
  return { open: byId(losses), ended: new Map(ended) };
}

export function withoutOldEnds(ledger: Ledger, now: LocalMs): Ledger {
  const kept = [...ledger.ended].filter(([, at]) => now - at < endKeptFor);
  return kept.length === ledger.ended.size ? ledger : { ...ledger, ended: new Map(kept) };
}

function byId(losses: readonly Loss[]): Ledger['open'] {
  return new Map(losses.map((loss) => [lossId(loss), loss]));
}
