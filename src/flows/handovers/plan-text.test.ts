import { it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { HandoverPlan, NoteCode, PlanFigures } from '#domain/handovers/plan.ts';
import { expectFewWords } from '#testing/plan-words.ts';
import { englishTranslator } from '#text/english.ts';
import { describeHandover } from './plan-text.ts';

const many = Array.from({ length: 40 }, (_, at) => `name${at}`);
const convert = { kind: 'convert', messages: 1000, pause: 90_000, keepsIds: true, room: 1, free: 1 } as const;

it.each<readonly [PlanFigures, legs: number, notes: readonly NoteCode[]]>([
  [{ ...convert, way: 'mirror' }, 2, []],
  [{ ...convert, way: 'snapshot' }, 2, []],
  [{ ...convert, way: 'mirror' }, 1, ['newName']],
  [{ ...convert, way: 'snapshot' }, 1, ['newPlace']],
  [{ kind: 'failOver', subjects: many, stranded: { least: 1, most: null }, seenAt: localMs(0) }, 1, ['originClosed']],
  [{ kind: 'comeBack', after: 1, isClosed: false }, 1, ['originDeleted']],
])('the three questions take at most 60 words: %j', (figures, legs, codes) => {
  const notes = codes.map((code) => ({ code, amount: 1, names: [] }));
  const plan = { legs: Array.from({ length: legs }), consumers: 40, redelivered: 1, notes } as unknown as HandoverPlan;
  expectFewWords(describeHandover(englishTranslator(), plan, figures, { from: 'ORDERS', to: 'ORDERS_NEW' }));
});
