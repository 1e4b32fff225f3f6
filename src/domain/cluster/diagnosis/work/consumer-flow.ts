import { approximate } from '../../../base/count';
import { serverMs, type DurationMs } from '../../../base/time';
import type { ConsumerModel, StreamModel } from '../../model/cluster-model';
import type { FindingValue } from '../finding';
import type { FindingRule } from '../finding-rule';
import type { Case, Verdict } from './case';
import { advanceGrowth, type Growth } from '../growth';
import { advanceProgress, type Progress } from './progress';
import { eachConsumer, groupId } from './row-rule';

interface Flow {
  readonly progress: Progress;
  readonly backlog: Growth | undefined;
}

type FlowCase = Case<ConsumerModel, Flow>;

const standstills = ['consumerStalled', 'consumerUnbound', 'consumerNoPulls', 'consumerBehind'] as const;

/** The findings that would explain why messages pile up before this consumer. For `causedBy`. */
export function standstillIds({ key }: ConsumerModel, stream: StreamModel): readonly string[] {
  return [`consumerStalled:${key}`, ...standstills.map((code) => groupId(code, stream))];
}

/** Whether a consumer gets its work done. Only the first of its troubles is told, since it explains the later ones. */
export function consumerFlow(): FindingRule {
  return eachConsumer<Flow>('consumerStalled', (one) => {
    const { row, stamp, earlier } = one;
    const pending = approximate(row.pending ?? 0);
    if (pending === 0 && row.ackPending === 0) return null;
    const progress = advanceProgress(earlier?.progress, row, stamp.at);
    const backlog =
      row.paused || pending < one.threshold('backlog-growth-warn') / 10
        ? undefined
        : advanceGrowth(earlier?.backlog, stamp.at, pending, one.threshold('growth-window'));
    one.kept = { progress, backlog };
    if (row.paused) return pending === 0 ? null : paused(one);
    return (
      unbound(one, progress) ??
      stalled(one, progress) ??
      notPulled(one, progress) ??
      floorStuck(one, progress) ??
      fallingBehind(one, progress, backlog) ??
      redelivering(one) ??
      atMaxWaiting(one)
    );
  });
}

function figuresOf(one: FlowCase): Readonly<Record<string, FindingValue>> {
  const { pending, ackPending, redelivered, config } = one.row;
  const limit = config?.maxAckPending ?? 'unlimited';
  return {
    unprocessed: approximate(pending ?? 0),
    outstanding: approximate(ackPending),
    max: limit === 'unlimited' || limit <= 0 ? '∞' : approximate(limit),
    redelivered: approximate(redelivered),
  };
}

function paused(one: FlowCase): Verdict {
  const until = one.row.config?.other['pause_until'];
  const time = typeof until === 'string' ? Date.parse(until) : NaN;
  const values = { ...figuresOf(one), until: Number.isNaN(time) ? [] : { time: one.local(serverMs(time)) } };
  return { code: 'consumerPaused', severity: 'P3', values, holdFor: one.threshold('paused-after') };
}

/** An ephemeral consumer that its client has left is removed by the server. */
function unbound(one: FlowCase, { activeAt }: Progress): Verdict | null {
  const { config, delivery } = one.row;
  if (activeAt === null || delivery !== 'unbound' || config?.durable !== true) return null;
  if (one.stamp.at - activeAt < one.threshold('unbound-after')) return null;
  const values = { ...figuresOf(one), deliverSubject: config.deliverSubject ?? '' };
  return { code: 'consumerUnbound', severity: 'P2', values, since: activeAt };
}

/** The longest that a message may be outstanding by plan. With `backoff`, `ack_wait` is only the first step. */
function longestWait({ config }: ConsumerModel): DurationMs {
  const backoff = config?.other['backoff'];
  const steps = Array.isArray(backoff) ? backoff.map((nanoseconds) => Number(nanoseconds) / 1e6) : [];
  return Math.max(config?.ackWait ?? 0, ...steps);
}

/** Fewer outstanding messages without an ack may be long jobs. */
const minOutstanding = 5;

/** At its limit, a consumer with a long `ack_wait` delivers nothing for that long, so it is not waited for in full. */
const longestAckWait: DurationMs = 240_000;

/** Judged by acks: with a short `ack_wait`, the same messages are delivered for ever, and the consumer looks busy. */
function stalled(one: FlowCase, { ackedAt }: Progress): Verdict | null {
  const { config, ackPending, redelivered, pending, delivery } = one.row;
  if (ackedAt === null || config === null || delivery === 'unbound') return null;
  const still = one.stamp.at - ackedAt;
  const { maxAckPending } = config;
  const hasBacklog = (pending ?? 0) > 0;
  const isBlocked = hasBacklog && maxAckPending !== 'unlimited' && maxAckPending > 0 && ackPending >= maxAckPending;
  // One message that fails while no other is waiting is a stuck ack floor.
  const isRepeating = redelivered > 0 && (hasBacklog || ackPending > 1);
  if (!isBlocked && !isRepeating) return null;
  const wait = longestWait(one.row);
  const waited = still - one.threshold('stalled-after');
  if (waited < (isBlocked ? Math.min(wait, longestAckWait) : 2 * wait)) return null;
  const isBackingOff = wait > (config.ackWait ?? 0);
  const mayBePlanned = waited < wait && (ackPending < minOutstanding || isBackingOff);
  const values = { ...figuresOf(one), still: { duration: still } };
  return { code: 'consumerStalled', severity: mayBePlanned ? 'P3' : 'P2', values, since: ackedAt };
}

function notPulled(one: FlowCase, { activeAt }: Progress): Verdict | null {
  const { config, ackPending } = one.row;
  if (activeAt === null || config?.durable !== true || config.deliverSubject !== null) return null;
  const still = one.stamp.at - activeAt;
  // Its client may still be working on what it has.
  if (still < one.threshold('no-pulls-after') + (ackPending > 0 ? longestWait(one.row) : 0)) return null;
  const values = { ...figuresOf(one), still: { duration: still } };
  // Its client may run on a schedule.
  const severity = still < one.threshold('no-pulls-critical') ? 'P3' : 'P2';
  return { code: 'consumerNoPulls', severity, values, since: activeAt };
}

/** A message has timed out about this often before it counts as stuck. */
const stuckDeliveries = 10;

function floorStuck(one: FlowCase, { floorAt }: Progress): Verdict | null {
  const { redelivered, ackFloor } = one.row;
  if (floorAt === null || redelivered === 0) return null;
  const still = one.stamp.at - floorAt;
  if (still < Math.max(one.threshold('ack-floor-after'), stuckDeliveries * longestWait(one.row))) return null;
  const values = { ...figuresOf(one), floor: String(ackFloor.streamSeq), still: { duration: still } };
  return { code: 'ackFloorStuck', severity: 'P3', values, since: floorAt };
}

function fallingBehind(one: FlowCase, { activeAt }: Progress, backlog: Growth | undefined): Verdict | null {
  if (backlog === undefined || backlog.rate <= 0) return null;
  // How long it may go without any client is a threshold of its own.
  if (activeAt !== null && one.stamp.at - activeAt >= one.threshold('growth-window') / 2) return null;
  const { from, value, since, at, rate } = backlog;
  if (value - from < one.threshold('backlog-growth-warn')) return null;
  const growth = { growth: value - from, during: { duration: at - since }, perMinute: Math.ceil(rate * 60_000) };
  return { code: 'consumerBehind', severity: 'P3', values: { ...figuresOf(one), ...growth }, since };
}

/** Of the outstanding acks. */
const redeliveredShare = 0.25;

function redelivering(one: FlowCase): Verdict | null {
  const { redelivered, ackPending, config } = one.row;
  // With `max_deliver`, the count includes messages that failed long ago.
  if (redelivered === 0 || (config?.maxDeliver !== 'unlimited' && redelivered > ackPending)) return null;
  const least = Math.max(one.threshold('redelivered-warn'), redeliveredShare * approximate(ackPending));
  if (!one.reaches(approximate(redelivered), least)) return null;
  const holdFor = one.threshold('sustained-for');
  return { code: 'consumerRedelivering', severity: 'P3', values: figuresOf(one), holdFor };
}

/** Without a backlog, the pulls that are turned away would have got nothing. */
function atMaxWaiting(one: FlowCase): Verdict | null {
  const { waiting, pending, config } = one.row;
  const max = config?.other['max_waiting'];
  if (typeof max !== 'number' || max <= 1 || pending === 0 || !one.reaches(approximate(waiting), max)) return null;
  const values = { ...figuresOf(one), waiting: approximate(waiting), maxWaiting: max };
  return { code: 'consumerMaxWaiting', severity: 'P3', values, holdFor: one.threshold('sustained-for') };
}
