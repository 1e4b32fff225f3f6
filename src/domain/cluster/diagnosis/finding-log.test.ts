import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { aConsumer, aFinding, aStream } from '#testing/incidents.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import type { FindingCode } from './codes.ts';
import type { Finding } from './finding.ts';
import { FindingLog, maxSpells } from './finding-log.ts';
import { findingRecords } from './finding-record.ts';

const [one, two] = [aConsumer('S', 'one'), aConsumer('S', 'two')];
const stalled = (ms: number, ...subjects: Finding['subjects']) =>
  aFinding({ code: 'consumerStalled', subjects, firstSeen: at(0), lastSeen: at(ms) });

function logOf(...steps: (Finding | null)[]) {
  const log = new FindingLog();
  for (const finding of steps) log.observe(finding ? [finding] : [], () => finding?.subjects ?? null);
  return (query: HistoryQuery) => [...findingRecords(log.spells, query).values()];
}

it('gives each subject of a finding its own times', () => {
  const select = logOf(stalled(10, one), stalled(20, one, two), stalled(30, two));
  expect(select({ part: one })).toMatchObject([{ begin: { at: at(0) }, end: { at: at(20) } }]);
  expect(select({ part: two })).toMatchObject([{ begin: { at: at(20) }, end: null }]);
  expect(select({ part: aStream('S') })).toHaveLength(2);
  expect(select({ part: aStream('OTHER') })).toEqual([]);
});

it('records no advice, and nothing that is intended', () => {
  expect(logOf({ ...stalled(0, one), severity: 'advice' }, { ...stalled(0, one), intent: 'x' })({})).toEqual([]);
});

it('keeps a rare finding through a failure of thousands', () => {
  const crowd = Array.from({ length: maxSpells }, (_, index) => aConsumer('T', `c${index}`));
  const select = logOf(stalled(10, one), { ...stalled(20, two, ...crowd), code: 'consumerUnavailable' }, null);
  expect(select({}).map(({ count }) => count)).toEqual([1, maxSpells - 1]);
});

it('does not repeat an outage, unless its replicas stay away', () => {
  const lacking = (code: FindingCode, ms: number) => ({ ...stalled(ms, aStream('S')), code });
  const outage = [lacking('streamReduced', 0), lacking('replicaDetached', 2000)];
  expect(logOf(...outage)({})).toEqual([]);
  expect(logOf(...outage, lacking('replicaDetached', 90_000))({})).toHaveLength(1);
});
