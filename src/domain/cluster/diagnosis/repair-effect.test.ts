import { expect, test } from 'vitest';
import { aFinding, aStream } from '#testing/incidents.ts';
import { localMs } from '#domain/base/time.ts';
import type { Finding } from './finding.ts';
import { repairEffect, type RepairEffect } from './repair-effect.ts';

const finding = aFinding({ code: 'streamReduced', subjects: [aStream('A'), aStream('B')] });
const repair = { finding, endedAt: localMs(100_000) };
const late = localMs(130_000);

test.each<[string, Partial<Finding>, RepairEffect]>([
  ['found just afterwards', { lastSeen: localMs(105_000) }, 'waiting'],
  ['found in evidence from before the repair', { lastSeen: late, asOf: localMs(90_000) }, 'waiting'],
  ['found in newer evidence', { lastSeen: late }, 'didNotHelp'],
  ['found under another id', { lastSeen: late, id: 'other' }, 'didNotHelp'],
  ['found for fewer streams', { lastSeen: late, count: 1 }, 'helpedSome'],
  ['no longer found', { phase: 'quiet' }, 'helped'],
  ['found for other streams only', { id: 'other', subjects: [aStream('C')] }, 'helped'],
])('a finding that is %s', (_, change, effect) => {
  expect(repairEffect(repair, [{ ...finding, ...change }])).toBe(effect);
});
