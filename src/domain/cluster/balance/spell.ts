import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { RemovingSetting } from './removal.ts';

/** Losses that followed each other without a long break. */
export interface LossSpell {
  readonly since: LocalMs;
  readonly lastAt: LocalMs;
  /** The number of messages that the figures prove. More may have been lost. */
  readonly count: number;
  /** The setting that can have removed the latest of them. `null`: no setting of the stream. */
  readonly setting: RemovingSetting | null;
}

const longBreak: DurationMs = 900_000;

export function extendSpell(known: LossSpell | null, latest: LossSpell): LossSpell | null {
  if (latest.count === 0) return known;
  if (!isRecent(known, latest.since)) return latest;
  return { ...latest, since: known.since, count: known.count + latest.count };
}

export function isRecent(spell: LossSpell | null, now: LocalMs, within = longBreak): spell is LossSpell {
  return spell !== null && now - spell.lastAt <= within;
}
