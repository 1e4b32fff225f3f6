import { approximate } from '#domain/base/count.ts';
import { serverMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { repeatsAcross } from '#domain/cluster/balance/repeats.ts';
import { toLocalTime } from '#domain/cluster/facts/stamp.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLeftOver, isLongLived, isOfCopy, isMqttSession, longestWait } from '#domain/cluster/model/consumer-plan.ts';
import { isAtMaxAckPending } from '#domain/cluster/model/delivery.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { FindingValue, Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { advanceGrowth, type Growth } from '#domain/cluster/diagnosis/growth.ts';
import type { Case, Verdict } from './case.ts';
import { advanceProgress, stillSince, type Progress } from './progress.ts';
import { eachConsumer, groupId } from './row-rule.ts';

interface Flow {
  readonly progress: Progress;
  readonly backlog: Growth | undefined;
  /** Its progress goes on from that of the service's previous run. */
  readonly isResumed: boolean;
}

type FlowCase = Case<ConsumerModel, Flow>;

const standstills = [
  'consumerStalled',
  'consumerUnbound',
  'consumerNoPulls',
  'consumerNotDelivering',
  'consumerBehind',
] as const;

/** The findings that would explain why messages pile up before this consumer. For `causedBy`. */
export function standstillIds({ key }: ConsumerModel, stream: StreamModel): readonly string[] {
  return [`consumerStalled:${key}`, ...standstills.map((code) => groupId(code, stream))];
}

/** Whether a consumer gets its work done. Only the first of its troubles is told, since it explains the later ones. */
export function consumerFlow(): FindingRule {
  return eachConsumer<Flow>('consumerStalled', (one) => {
    const { row, stamp, earlier } = one;
    const pending = approximate(row.pending ?? 0);
    if (pending === 0 && row.ackPending === 0) return repeating(one);
    if (row.config === null || isMqttSession(row.config) || isLeftOver(row, stamp.time)) return null;
    const resumed = earlier?.isResumed === true ? undefined : beforeRestart(one);
    const progress = advanceProgress(resumed ?? earlier?.progress, row, stamp.at);
    const backlog =
      row.paused || pending < one.threshold('backlog-growth-warn') / 10
        ? undefined
        : advanceGrowth(earlier?.backlog, stamp.at, pending, one.threshold('growth-window'));
    one.kept = { progress, backlog, isResumed: resumed !== undefined || earlier?.isResumed === true };
    if (row.paused) return pending === 0 ? null : paused(one);
    return (
      unbound(one, progress) ??
      stalled(one, progress) ??
      notPulled(one, progress) ??
      notServed(one, progress) ??
      floorStuck(one, progress) ??
      fallingBehind(one, progress, backlog) ??
      repeating(one) ??
      redelivering(one) ??
      failingNearLimit(one) ??
      atMaxWaiting(one)
    );
  });
}

/** A consumer that stood still when the service stopped need not do so for as long again. */
function beforeRestart({ sources: { earlierSpell }, row, stamp, raised }: FlowCase): Progress | undefined {
  if (earlierSpell === undefined || raised !== null) return undefined;
  for (const code of standstills) {
    const spell = code === 'consumerBehind' ? undefined : earlierSpell(code, row.key);
    const progress = spell && stillSince(spell.from, row, stamp);
    // An ack since then has ended that standstill.
    if (spell && progress?.ackedAt === spell.from)
      return { ...progress, repeats: spell.severity === 'P2' ? Infinity : 1 };
  }
  return undefined;
}

/** Spread last where thousands may have it: V8 gives an object that begins with a spread a hidden class of its own. */
function figuresOf(one: Pick<FlowCase, 'row'>): Readonly<Record<string, FindingValue>> {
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
  const values = {
    ...figuresOf(one),
    until: Number.isNaN(time) ? [] : { time: toLocalTime(serverMs(time), one.stamp) },
  };
  return { code: 'consumerPaused', severity: 'P3', values, holdFor: one.threshold('paused-after') };
}

/** Outstanding messages that no client holds any more are a backlog too. */
function unheldOf({ sources, row }: FlowCase): number {
  return sources.balances.consumer(row.key)?.unheld.least ?? 0;
}

function unbound(one: FlowCase, { activeAt }: Progress): Verdict | null {
  const { config, delivery, pending } = one.row;
  if (activeAt === null || delivery !== 'unbound' || config === null || !isLongLived(config)) return null;
  if (one.stamp.at - activeAt < one.threshold('unbound-after') || (pending === 0 && unheldOf(one) === 0)) return null;
  const group = config.other['deliver_group'];
  const values = {
    ...figuresOf(one),
    unheld: unheldOf(one),
    deliverSubject: config.deliverSubject ?? '',
    deliverGroup: typeof group === 'string' && group !== '' ? [group] : [],
  };
  // The consumer of a mirror or source is made to wait for it, and that stream has a finding of its own.
  const severity = isOfCopy(config) ? 'P3' : 'P2';
  return { code: 'consumerUnbound', severity, values, since: activeAt };
}

/** Fewer messages that keep coming back, while no other waits, hold nothing up. */
export const minFailing = 5;

/** At its limit, a consumer with a long `ack_wait` delivers nothing for that long, so a P3 does not wait for it in full. */
const longestAckWait: DurationMs = 240_000;

function isBlocked({ config, ackPending, pending }: ConsumerModel): boolean {
  return (pending ?? 0) > 0 && config !== null && isAtMaxAckPending(ackPending, config);
}

/** Judged by acks: with a short `ack_wait`, the same messages are delivered for ever, and the consumer looks busy. */
function stalled(one: FlowCase, progress: Progress): Verdict | null {
  const { ackedAt } = progress;
  if (ackedAt === null || one.row.delivery === 'unbound') return null;
  const still = one.stamp.at - ackedAt;
  const severity = isBlocked(one.row) ? blockedSeverity(one, still) : repeatingSeverity(one, still, progress);
  const { consumerSeq, lastActive } = one.row.ackFloor;
  const acks = consumerSeq === 0 && lastActive === null && { acks: 0 };
  const values = { still: { duration: still }, ...acks, ...figuresOf(one) };
  return severity && { code: 'consumerStalled', severity, values, since: ackedAt };
}

function blockedSeverity(one: FlowCase, still: DurationMs): Severity | null {
  const [wait, waited] = [longestWait(one.row), still - one.threshold('stalled-after')];
  return waited >= wait ? 'P2' : waited >= longestAckWait ? 'P3' : null;
}

function repeatingSeverity(one: FlowCase, still: DurationMs, { repeats }: Progress): Severity | null {
  const { ackPending, redelivered, pending } = one.row;
  const wait = longestWait(one.row);
  const hasBacklog = (pending ?? 0) > 0;
  // One message that fails while no other is waiting is a stuck ack floor.
  if (repeats === 0 || redelivered === 0 || (!hasBacklog && ackPending <= 1) || unheldOf(one) > 0) return null;
  if (still < one.threshold('stalled-after') + 2 * wait) return null;
  // Messages that a NAK has put off come back more rarely than those that time out.
  const isTimingOut = repeats >= (Math.min(approximate(redelivered), approximate(ackPending)) * still) / wait / 3;
  return hasBacklog || (isTimingOut && ackPending >= minFailing) ? 'P2' : 'P3';
}

function notPulled(one: FlowCase, { activeAt }: Progress): Verdict | null {
  const { config } = one.row;
  if (activeAt === null || config?.deliverSubject !== null || !isLongLived(config)) return null;
  return withoutDelivery(one, 'consumerNoPulls', activeAt);
}

/** A client is there and gets nothing. Replaying at the original pace is meant to wait. */
function notServed(one: FlowCase, { servedAt }: Progress): Verdict | null {
  const { replay_policy: replay, priority_policy: priority } = one.row.config?.other ?? {};
  if (servedAt === null || replay === 'original') return null;
  const verdict = withoutDelivery(one, 'consumerNotDelivering', servedAt);
  // Such a pull waits until the backlog reaches its own threshold, which no server reports.
  // https://github.com/nats-io/nats-server/blob/v2.15.4/server/consumer.go#L4596
  return verdict && priority === 'overflow' ? { ...verdict, values: { ...verdict.values, isOverflow: 1 } } : verdict;
}

function withoutDelivery(one: FlowCase, code: FindingCode, since: LocalMs): Verdict | null {
  const still = one.stamp.at - since;
  // Its client may still be working on what it has.
  if (still < one.threshold('no-pulls-after') + (one.row.ackPending > 0 ? longestWait(one.row) : 0)) return null;
  const values = { unheld: unheldOf(one), still: { duration: still }, ...figuresOf(one) };
  // Its client may run on a schedule.
  return { code, severity: still < one.threshold('no-pulls-critical') ? 'P3' : 'P2', values, since };
}

/** A message has timed out about this often before it counts as stuck. */
const stuckDeliveries = 10;

function floorStuck(one: FlowCase, { floorAt }: Progress): Verdict | null {
  const { redelivered, ackFloor } = one.row;
  if (floorAt === null || redelivered === 0) return null;
  const still = one.stamp.at - floorAt;
  if (still < Math.max(one.threshold('ack-floor-after'), stuckDeliveries * longestWait(one.row))) return null;
  const values = { floor: String(ackFloor.streamSeq), still: { duration: still }, ...figuresOf(one) };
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

/** Each message is acknowledged in the end, so the server's count of redelivered ones stays low. */
function repeating(one: FlowCase): Verdict | null {
  const repeats = one.sources.balances.consumerLedgers.get(one.row.key)?.repeats;
  if (repeats == null || one.stamp.at - repeats.lastAt > repeatsAcross) return null;
  const { since, lastAt, deliveries, messages } = repeats;
  const hasLasted = one.raised === 'consumerRedelivering' || lastAt - since >= one.threshold('sustained-for');
  if (!hasLasted || deliveries - messages < one.threshold('redelivered-warn')) return null;
  const counted = { deliveries, messages, since: { time: since }, ackWait: { duration: longestWait(one.row) } };
  return { code: 'consumerRedelivering', severity: 'P3', values: { ...figuresOf(one), ...counted }, since };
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

/** A poll may meet only new messages. They count as failing across a gap this long. */
const failingAcross: DurationMs = 20_000;

/** A limit that removes failing messages keeps their number low, and the server counts each as acknowledged. */
function failingNearLimit(one: FlowCase): Verdict | null {
  const reading = one.sources.balances.consumerLedgers.get(one.row.key)?.failingNearLimit;
  const holdFor = one.threshold('sustained-for');
  if (reading == null || one.stamp.at - reading.stamp.at > failingAcross) return null;
  return { code: 'consumerRedelivering', severity: 'P3', values: figuresOf(reading), holdFor };
}

/** Without a backlog, the pulls that are turned away would have got nothing. */
function atMaxWaiting(one: FlowCase): Verdict | null {
  const { waiting, pending, config } = one.row;
  const max = config?.other['max_waiting'];
  if (typeof max !== 'number' || max <= 1 || pending === 0 || !one.reaches(approximate(waiting), max)) return null;
  const values = { waiting: approximate(waiting), maxWaiting: max, ...figuresOf(one) };
  return { code: 'consumerMaxWaiting', severity: 'P3', values, holdFor: one.threshold('sustained-for') };
}
