import { expect, it } from 'vitest';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { courseAt, type Course } from '#domain/cluster/balance/course.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { Watch } from '#testing/rule-table.ts';
import { work, worker } from '#testing/work-states.ts';
import { fateOf, type FateEvidence } from './fate.ts';
import { FailureLedger } from './ledger.ts';

const { replay } = new Watch(() => []).keep(work({ S: { consumers: [worker()] } }), 2000);
const base = [...replay.balances.consumerLedgers.values()][0]!.latest.row;
const [created, stored] = [serverMs(1000), serverMs(20_000)];

interface Report extends Partial<ReportedConsumerConfig> {
  /** Its count of deliveries, and its position. */
  readonly at: readonly [number, number];
  readonly floor?: readonly [number, number];
  readonly pending?: number | null;
  readonly lastSeq?: number;
  /** Its leader was cut off after the report before. */
  readonly wasSilent?: true;
}

function rowOf({ at, floor = at, pending = 0, lastSeq: _, wasSilent: __, ...config }: Report): ConsumerModel {
  const position = ([consumerSeq, streamSeq]: Report['at']) => ({ consumerSeq, streamSeq, lastActive: null });
  const figures = { delivered: position(at), ackFloor: position(floor), ackPending: at[0] - floor[0], pending };
  return { ...base, ...figures, created, config: { ...base.config!, ...config } };
}

/** The state of message 5 after these reports, which come ten seconds apart from the time 10,000 on. */
function fate(reports: readonly Report[], evidence: Partial<FateEvidence> = {}) {
  let followed: { row: ConsumerModel; at: ReturnType<typeof localMs>; course: Course } | undefined;
  for (const [index, report] of reports.entries()) {
    const point = { row: rowOf(report), at: localMs(10_000 * (index + 1)) };
    const lastSeq = report.lastSeq ?? report.at[1] + (report.pending ?? 0);
    followed = {
      ...point,
      course: courseAt({ ...point, lastSeq }, followed && { ...followed, wasSilent: !!report.wasSilent }),
    };
  }
  const found = fateOf(
    { stream: base.stream, seq: 5, subject: 'q.a', time: stored },
    {
      ...followed!,
      ledger: new FailureLedger(),
      completeSince: localMs(0),
      storedAt: stored,
      mayBePurged: false,
      ...evidence,
    },
  );
  return found.state === 'unknown' ? found.doubt : found.state;
}

function failedAt(at: number, change: object = {}) {
  const ledger = new FailureLedger();
  const report = { sequence: 5, event: 'messageTerminated', deliveries: 1, why: null } as const;
  ledger.report({ ...report, consumer: base.key, at: localMs(at), time: serverMs(at), ...change });
  return { ledger };
}

const before: Report = { at: [3, 3] };
const past: Report = { at: [9, 9] };
const filtered = (report: Report, ...filterSubjects: string[]): Report => ({ ...report, filterSubjects });

it.each<[string, string, readonly Report[], Partial<FateEvidence>?]>([
  ['acknowledged', 'the floor has passed it in view', [before, past]],
  ['acknowledged', 'nothing is outstanding behind a floor that stays', [before, { ...past, floor: [9, 4] }]],
  ['acknowledged', 'it waited until advisories arrived', [before, past], { completeSince: localMs(9000), storedAt: 0 }],
  ['delivered', 'it is above the floor', [{ ...past, floor: [4, 4] }]],
  ['waiting', 'the consumer is before it', [{ ...before, pending: 6 }]],
  ['notWaiting', 'the report is older than the message', [before]],
  ['unreported', 'the consumer has no leader', [before, { ...past, pending: null }]],
  ['unwatched', 'the first report is past it', [past]],
  ['advisories', 'none arrive', [before, past], { completeSince: null }],
  ['advisories', 'some were missed', [before, past], { completeSince: localMs(25_000) }],
  ['advisories', 'the floor has passed it while its leader was cut off', [before, { ...past, wasSilent: true }]],
  ['acknowledged', 'its leader was cut off only later', [before, past, { at: [12, 12], wasSilent: true }]],
  ['purge', 'a rollup may have moved the consumer', [before, past], { mayBePurged: true }],
  [
    'acknowledged',
    'no purge moves a consumer of one subject',
    [before, past].map((one) => filtered(one, 'q.a')),
    { mayBePurged: true },
  ],
  ['reset', 'the count has started again', [before, { at: [1, 9] }]],
  ['reset', 'only the floor has started again', [before, { at: [3, 9], floor: [0, 0] }]],
  ['acknowledged', 'it was passed after a reset', [past, { at: [0, 2], pending: 7 }, { at: [7, 9] }]],
  ['unwatched', 'a new consumer was reset and has delivered since', [{ at: [0, 0], pending: 9 }, { at: [2, 9] }]],
  [
    'unwatched',
    'the same with a filter',
    [filtered({ at: [0, 0], pending: 9 }, 'q.a'), filtered({ at: [2, 9] }, 'q.a')],
  ],
  [
    'unwatched',
    'a start in the middle has no floor yet',
    [{ at: [2, 9], floor: [0, 0], deliverPolicy: 'by_start_sequence' }],
  ],
  [
    'unwatched',
    'only the last of each subject is due',
    [{ at: [0, 0], pending: 2, lastSeq: 9, deliverPolicy: 'last_per_subject' }],
  ],
  [
    'filterChanged',
    'the old filter has left it out behind the position',
    [filtered(before, 'q.b'), { ...before, lastSeq: 9 }, { at: [4, 10] }],
  ],
  ['filterChanged', 'the old filter has taken it', [past, filtered(past, 'q.b')]],
  ['filteredOut', 'it came after the change of the filter', [before, filtered(before, 'q.b'), filtered(past, 'q.b')]],
  ['failed', 'it failed before the first report', [past], failedAt(21_000)],
  [
    'acknowledged',
    'another consumer has failed it',
    [before, past],
    failedAt(21_000, { consumer: consumerKey(base.stream, consumerName('other')) }),
  ],
  ['acknowledged', 'an earlier message with its sequence has failed', [before, past], failedAt(12_000)],
  ['waiting', 'it failed before a reset', [before, past, past, { at: [0, 0], pending: 9 }], failedAt(21_000)],
  [
    'waiting',
    'it failed before a reset that was not seen',
    [{ at: [0, 0], pending: 9 }],
    failedAt(1000, { time: stored }),
  ],
  [
    'removed',
    'the server has terminated it',
    [before, past],
    failedAt(21_000, { why: 'Message deleted by stream limits' }),
  ],
])('a message is %s if %s', (expected, _, reports, evidence) => {
  expect(fate(reports, evidence)).toBe(expected);
});

it('the ledger knows until when it has forgotten failures', () => {
  const { ledger } = failedAt(21_000);
  ledger.forget(ledger.failures[0]!);
  expect([ledger.size, ...ledger.forgottenUntil.values()]).toEqual([0, 21_000]);
});
