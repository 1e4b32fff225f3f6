import { approximate } from '#domain/base/count.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { ThresholdName } from '#domain/session/installation/thresholds.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { confirmed, type Case, type Verdict } from './case.ts';
import { standstillIds } from './consumer-flow.ts';
import { monitorSwitch } from './metadata.ts';
import { eachConsumer, eachStream } from './row-rule.ts';

/*
 * The checks of `nats server check stream` and `consumer` that apply only where their threshold is set.
 * https://github.com/nats-io/jsm.go/tree/main/monitor
 */

type Comparison = (actual: number, limit: number) => boolean;
const atLeast: Comparison = (actual, limit) => actual >= limit;
const atMost: Comparison = (actual, limit) => actual <= limit;

function streamCheck(one: Case<StreamModel>, setting: ThresholdName, actual: number, fails: Comparison) {
  const limit = one.threshold(setting);
  if (limit <= 0 || !fails(actual, limit)) return null;
  const severity = setting.endsWith('-warn') ? 'P3' : 'P2';
  const values = { setting, actual, limit };
  return { code: 'streamThreshold', severity, values, holdFor: confirmed } satisfies Verdict;
}

export function streamThresholds(): FindingRule {
  return eachStream<never>('streamThreshold', (one) => {
    const { state, config } = one.row;
    if (state === null || config === null) return 'unknown';
    const messages = approximate(state.messages);
    const sources = config.sourcesOf.length;
    // The order of the two thresholds says whether many subjects are bad, or few.
    const bySubjects = one.threshold('subjects-warn') < one.threshold('subjects-critical') ? atLeast : atMost;
    return (
      streamCheck(one, 'msgs-critical', messages, atMost) ??
      streamCheck(one, 'subjects-critical', state.subjects, bySubjects) ??
      streamCheck(one, 'min-sources', sources, (actual, limit) => actual < limit) ??
      streamCheck(one, 'max-sources', sources, (actual, limit) => actual > limit) ??
      streamCheck(one, 'msgs-warn', messages, atMost) ??
      streamCheck(one, 'subjects-warn', state.subjects, bySubjects)
    );
  });
}

const consumerSettings = [
  'unprocessed-critical',
  'behind-critical',
  'outstanding-ack-critical',
  'redelivery-critical',
  'waiting-critical',
  'last-ack-critical',
  'last-delivery-critical',
] as const;
type ConsumerSetting = (typeof consumerSettings)[number];
/** It keeps which threshold was crossed. */
type ConsumerCase = Case<ConsumerModel, ConsumerSetting>;

export function consumerThresholds(): FindingRule {
  return eachConsumer<ConsumerSetting>('consumerThreshold', (one) => {
    const { row, stream, sources } = one;
    if (!one.hasMetadata && !consumerSettings.some((name) => name in sources.thresholds)) return null;
    const values =
      countCheck(one, 'unprocessed-critical', approximate(row.pending ?? 0)) ??
      countCheck(one, 'outstanding-ack-critical', approximate(row.ackPending)) ??
      countCheck(one, 'redelivery-critical', approximate(row.redelivered)) ??
      countCheck(one, 'waiting-critical', approximate(row.waiting)) ??
      ageCheck(one, 'last-ack-critical', row.ackFloor.lastActive) ??
      ageCheck(one, 'last-delivery-critical', row.delivered.lastActive) ??
      behindCheck(one);
    if (values === 'unknown' && one.earlier === 'behind-critical') return values;
    if (values === null || values === 'unknown') return unpinned(one);
    one.kept = values.setting;
    const causedBy = standstillIds(row, stream);
    return { code: 'consumerThreshold', severity: 'P2', values, holdFor: confirmed, causedBy };
  });
}

function unpinned(one: ConsumerCase): Verdict | null {
  const { row, stream } = one;
  if (monitorSwitch('pinned', row.config, stream.config) !== true) return null;
  const groups = row.config?.other['priority_groups'];
  const { pinnedGroups: pinned = 0 } = row;
  if (Array.isArray(groups) && pinned >= groups.length) return null;
  // A leader change unpins the client until its next message.
  const holdFor = one.threshold('unbound-after');
  return {
    code: 'consumerUnpinned',
    severity: 'P2',
    values: { pinned },
    holdFor,
    causedBy: standstillIds(row, stream),
  };
}

function countCheck(one: ConsumerCase, setting: ConsumerSetting, actual: number) {
  const limit = one.threshold(setting);
  return limit > 0 && one.reaches(actual, limit) ? { setting, actual, limit } : null;
}

function behindCheck(one: ConsumerCase) {
  const setting: ConsumerSetting = 'behind-critical';
  const limit = one.threshold(setting);
  if (limit <= 0) return null;
  const actual = one.sources.behind?.of(one.row)?.least;
  if (actual === undefined) return 'unknown';
  return one.reaches(actual, limit) ? { setting, actual: { duration: actual }, limit: { duration: limit } } : null;
}

/** A new leader does not know these times, so they count from when it took over at the earliest. */
function ageCheck(one: ConsumerCase, setting: ConsumerSetting, last: ServerMs | null) {
  const limit = one.threshold(setting);
  const { created, group } = one.row;
  if (limit <= 0 || group.leadership.kind !== 'led') return null;
  const { by, since } = group.leadership;
  const started = one.model.servers.get(by)?.started;
  const actual = one.stamp.time - Math.max(last ?? 0, created ?? 0, since ?? 0, started ?? 0);
  return actual >= limit ? { setting, actual: { duration: actual }, limit: { duration: limit } } : null;
}
