import { oncePer } from '#lib/once-per.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { approximate, type Count } from '#domain/base/count.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ConsumerLedger } from '#domain/cluster/balance/consumer-ledger.ts';
import { isRecent, type LossSpell } from '#domain/cluster/balance/spell.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { isLeftOver, isLongLived, isMqttSession, isOfCopy, longestWait } from '#domain/cluster/model/consumer-plan.ts';
import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { FailureAdvisory } from '#domain/cluster/diagnosis/rule-input.ts';
import { byConsumer, isRemoval, type AdvisoriesOf } from './advisories.ts';
import { confirmed, type Case, type Verdict } from './case.ts';
import { standstillIds } from './consumer-flow.ts';
import { exposureOf } from './exposure.ts';
import { eachConsumer } from './row-rule.ts';

interface Watch {
  /** The consumer has had a backlog without a delivery since then. */
  readonly stillSince: LocalMs;
  readonly deliveries: Count;
  /** The stream's last sequence then. */
  readonly lastSeq: Count;
  readonly isCritical?: boolean;
  /** The exposure at the start of the current comparison. */
  readonly mark: { readonly at: LocalMs; readonly share: number; readonly deliveries: Count } | null;
}

type LossCase = Case<ConsumerModel, Watch>;

const removalsIn = oncePer((all: readonly FailureAdvisory[]) => byConsumer(all.filter(isRemoval)));

/** A consumer does not get messages that were meant for it, or soon will not. */
export function consumerLoss(): FindingRule {
  let removalsOf = byConsumer([]);
  const rule = eachConsumer<Watch>('consumerLoss', (one) => {
    const { row, stream, stamp, sources } = one;
    const ledger = sources.balances.consumerLedgers.get(row.key);
    if (ledger === undefined) return 'unknown';
    if (isLeftOver(row, stamp.time)) return null;
    // A mirror or source that is compared with this stream has findings of its own.
    if (isOfCopy(ledger.latest.config) && sources.balances.copies.isCopied(stream.key, one.model)) return null;
    if (ledger.ahead > 0) return ahead(one, ledger.ahead);
    const [soon, now] = [threatened(one, ledger), lost(one, ledger, ledger.lost) ?? overtaken(one, ledger, removalsOf)];
    const worst = now === null || (soon !== null && compareSeverity(soon.severity, now.severity) < 0) ? soon : now;
    // A bucket replaces and expires its values on purpose.
    if (worst === null || bucketOf(stream.name) !== null) return null;
    return { ...worst, causedBy: standstillIds(row, stream) };
  });
  return (input) => {
    removalsOf = removalsIn(input.failedMessages);
    return rule(input);
  };
}

function ahead({ row, stream }: LossCase, by: number): Verdict {
  const values = { position: String(row.delivered.streamSeq), last: String(stream.state?.lastSeq), ahead: by };
  return { code: 'consumerAhead', severity: 'P1', values, holdFor: confirmed };
}

/** What the balance proves. */
function lost(one: LossCase, { latest }: ConsumerLedger, spell: LossSpell | null): Verdict | null {
  if (!isRecent(spell, one.stamp.at, one.threshold('lost-within'))) return null;
  const { setting, count, since, lastAt } = spell;
  const { config, pending, outstanding, stream } = latest;
  const values = { lost: count, since: { time: since }, last: { time: lastAt }, unread: pending + outstanding };
  const keepsLatest = stream.config.maxMessagesPerSubject === 1 || config.deliverPolicy === 'last_per_subject';
  const isReplaced = setting === 'max_msgs_per_subject' && keepsLatest && stream.config.retention === 'limits';
  // A watcher or a reader that only follows along has not asked for every message to be kept.
  const needsAll = config.durable || isLongLived(config) || stream.config.retention === 'workqueue';
  if (setting === null || setting === 'allow_rollup_hdrs' || setting === 'allow_msg_ttl' || isReplaced) {
    if (!needsAll || isSystemMade(one.stream.key)) return null;
    const severity = setting === 'allow_msg_ttl' ? 'P2' : 'P3';
    return { code: 'consumerMissed', severity, values: { ...values, limit: setting ?? [] }, since };
  }
  const code = setting === 'max_age' ? 'consumerExpiring' : 'consumerOverrun';
  return { code, severity: needsAll ? 'P1' : 'P3', values: { ...values, limit: setting }, since };
}

/** Outstanding messages were removed. Unless it needs redeliveries, its clients may have processed them all the same. */
function overtaken(one: LossCase, ledger: ConsumerLedger, removalsOf: AdvisoriesOf): Verdict | null {
  const { latest, removal, redeliveringAt, electedAt } = ledger;
  const from = one.stamp.at - one.threshold('lost-within');
  if (removal === null || removal.at < from) return null;
  // A new leader also terminates messages that were acknowledged during its election.
  const settledAt = (electedAt ?? -Infinity) + longestWait(one.row);
  // Only a later reading tells which setting it was.
  const told = removalsOf(one.row, from).filter(({ at }) => at > settledAt && at < latest.stream.stamp.at);
  const [first, last] = [told[0], told.at(-1)];
  const { setting } = removal;
  const spell = first && last ? { since: first.at, lastAt: last.at, count: told.length, setting } : ledger.overtaken;
  const verdict = lost(one, ledger, spell);
  return verdict === null || (redeliveringAt ?? -Infinity) >= from ? verdict : { ...verdict, severity: 'P3' };
}

/** A consumer that gains on the limit within this time is catching up, as a new one on a full stream does. */
const comparedOver: DurationMs = 25_000;

/** The stream's limits are near the oldest message that it has not processed. */
function threatened(one: LossCase, ledger: ConsumerLedger): Verdict | null {
  const { row, stream, stamp, earlier, raised } = one;
  const unread = approximate(row.pending ?? 0) + approximate(row.ackPending);
  if (unread === 0 || !isLongLived(ledger.latest.config) || isMqttSession(ledger.latest.config)) return null;
  const isAbandoned = ledger.balance.unheld.least > 0;
  // Outstanding acks alone are work in progress, unless they keep failing or nobody holds them.
  if (row.pending === 0 && row.redelivered === 0 && !isAbandoned) return null;
  const deliveries = row.delivered.consumerSeq;
  const lastSeq = stream.state?.lastSeq ?? 0;
  const rest = earlier?.deliveries === deliveries ? earlier : { stillSince: stamp.at, deliveries, lastSeq, mark: null };
  const still = stamp.at - rest.stillSince;
  const exposure = exposureOf(one, unread, still);
  one.kept = rest.mark === null ? rest : { ...rest, mark: null };
  if (exposure === null || !one.reaches(exposure.share, one.threshold('unread-warn'))) return null;
  const { code, share, values } = exposure;
  const mark = earlier?.mark ?? null;
  const isDue = mark !== null && stamp.at - mark.at >= comparedOver;
  const isCritical = share >= one.threshold('unread-critical') * (earlier?.isCritical === true ? 0.95 : 1);
  one.kept = { ...rest, isCritical, mark: mark === null || isDue ? { at: stamp.at, share, deliveries } : mark };
  const isStopped = isAbandoned || hasStopped(one, still);
  const isCatchingUp = !isDue || (deliveries !== mark.deliveries && share < mark.share);
  if (raised === null && !isStopped && isCatchingUp) return null;
  // Messages age by themselves, but only new ones displace them.
  const isComing = isStopped && (code === 'consumerExpiring' || lastSeq > rest.lastSeq);
  const severity = isComing ? (isCritical ? 'P1' : 'P2') : 'P3';
  return { code, severity, values: { ...values, unread, share: { share: Math.min(1, share) } } };
}

/** For longer than its configuration and the thresholds allow. */
function hasStopped(one: LossCase, still: DurationMs): boolean {
  const { delivery, ackPending } = one.row;
  const allowed = one.threshold(delivery === 'unbound' ? 'unbound-after' : 'no-pulls-after');
  return still >= allowed + (ackPending > 0 ? longestWait(one.row) : 0);
}
