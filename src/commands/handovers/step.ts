import { streamPlace } from '#domain/base/ids.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { currentLeg } from '#domain/handovers/course.ts';
import type { HandoverTally } from '#domain/handovers/handover.ts';
import type { HandoverRecord } from '#domain/handovers/record.ts';
import { mirrorSettings, provisionalSettings, settingsIn, temporarySettings } from '#domain/handovers/settings.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { HandoverStream } from './handover-stream.ts';

/** What a step works with. A step may be begun any number of times, and so looks at the streams before it changes them. */
export interface HandoverContext {
  readonly deps: PipelineDeps;
  readonly signal: AbortSignal;
  readonly record: HandoverRecord;
  /** The streams of the current leg. The one that gives is always in this cluster. */
  readonly from: HandoverStream;
  readonly to: HandoverStream;
  /** Changes the record. It is saved when the step ends. */
  readonly note: (change: Partial<HandoverRecord>) => void;
  /** The same, for what must be on disk before the step goes on. */
  readonly save: (change: Partial<HandoverRecord>) => Promise<void>;
  readonly report: (done: number, of: number) => void;
}

export type Step = (context: HandoverContext) => Promise<void>;

export function tally({ record, note }: HandoverContext, change: Partial<HandoverTally>): void {
  note({ tally: { ...record.tally, ...change } });
}

/** Whether the handover makes a mirror of its own. A failover uses one that exists. */
export function isByMirror({ steps }: HandoverRecord): boolean {
  return steps.some(({ name }) => name === 'mirror');
}

export function isLastLeg(record: HandoverRecord): boolean {
  return currentLeg(record) === record.legs.length - 1;
}

/** The settings with which the streams of the current leg take writes. */
export function settingsOfLeg(record: HandoverRecord): { readonly from: JsonObject; readonly to: JsonObject } {
  const [old, wanted] = [settingsIn(record.old), settingsIn(record.wanted)];
  const [first, second] = record.legs;
  if (record.kind !== 'convert') return { from: old, to: wanted };
  const last = provisionalSettings(wanted, record.id);
  if (first === undefined || second === undefined) return { from: old, to: last };
  const name = streamPlace(first.to.stream).name;
  const temporary = provisionalSettings(temporarySettings(old, wanted, name), record.id);
  return isLastLeg(record) ? { from: temporary, to: last } : { from: old, to: temporary };
}

/** The settings with which the mirror of the current leg is created. */
export function plannedMirror({ from, record }: HandoverContext): JsonObject {
  return mirrorSettings(settingsOfLeg(record).to, { name: from.place.name });
}

/** The token of the subject on which one of the leg's streams listens while it is closed. */
export function closingToken(record: HandoverRecord, end: 'from' | 'to'): string {
  return `${record.id}-${String(currentLeg(record))}-${end}`;
}
