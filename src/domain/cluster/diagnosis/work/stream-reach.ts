import { isSystemMade } from '#domain/base/system-streams.ts';
import { isUpstream } from '#domain/cluster/balance/hidden-readers.ts';
import { isRecent } from '#domain/cluster/balance/spell.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { eachStream } from './row-rule.ts';
import { removesSchedules } from './schedules.ts';

/** A work queue or interest stream has consumers, but keeps or removes messages that none of them gets. */
export function outOfReach(): FindingRule {
  return eachStream<never>('streamReach', (one) => {
    const { key, config, consumers } = one.row;
    const ledger = one.sources.balances.streamLedgers.get(key);
    if (!ledger?.reach || config === null || !consumers?.count || isSystemMade(key)) return null;
    if (isUpstream(one.model, one.row)) return null;
    const { unreachable, unclaimed } = ledger.reach;
    if (unreachable === null) return 'unknown';
    const isDiscarding = isRecent(unclaimed, one.stamp.at, one.threshold('lost-within'));
    const hasSchedules = config.other['allow_msg_schedules'] === true;
    if (unreachable.least === 0 && !isDiscarding && !hasSchedules) return null;
    const isQueue = config.retention === 'workqueue';
    const some = ledger.consumers.slice(0, 50).map(({ latest }) => latest);
    const values = {
      subjects: config.subjects,
      filters: some.flatMap(({ config: { filterSubjects } }) => (filterSubjects.length === 0 ? '>' : filterSubjects)),
    };
    // Schedules wait beyond the consumers' reach, and one that fires is removed without them.
    if (hasSchedules) {
      if (
        !removesSchedules(
          config,
          ledger.consumers.map(({ latest }) => latest),
        )
      )
        return null;
      if (isQueue || !isDiscarding) return { code: 'schedulesAtRisk', severity: 'advice', values };
      const { count: messages, since } = unclaimed;
      return {
        code: 'schedulesDiscarded',
        severity: 'P2',
        values: { ...values, messages, since: { time: since } },
        since,
      };
    }
    const causedBy = some.flatMap(({ row }) => [`consumerMaxDeliver:${row.key}`, `consumerLoss:${row.key}`]);
    if (isDiscarding) {
      const { count: messages, since, setting } = unclaimed;
      const severity = isQueue && setting !== null && setting !== 'allow_rollup_hdrs' ? 'P2' : 'P3';
      return {
        code: 'messagesDiscarded',
        severity,
        values: { ...values, messages, limit: setting ?? (isQueue ? [] : 'retention'), since: { time: since } },
        since,
        causedBy,
      };
    }
    return {
      code: 'messagesUnreachable',
      severity: isQueue ? 'P2' : 'P3',
      values: { ...values, messages: unreachable.least },
      holdFor: one.threshold('no-consumer-after'),
      causedBy,
    };
  });
}
