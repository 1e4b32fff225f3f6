import type { Translate } from '#ui/translate.ts';
import type { Liveness } from '#widgets/wall/liveness.ts';
import { lateAfter } from './condition.ts';
import { reasonText } from './obstacles.tsx';
import type { WallCondition } from './use-condition.ts';

const live: Liveness = { state: 'live' };

/** `null`: there has been no data yet. */
export function livenessOf(t: Translate, { data, interruption }: WallCondition): Liveness | null {
  if (data === null) return null;
  if (interruption !== null) return { state: 'stale', asOf: data.asOf, reason: reasonText(t, interruption) };
  return data.age > lateAfter ? { state: 'late', age: data.age } : live;
}
