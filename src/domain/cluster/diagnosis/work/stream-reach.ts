import { isSystemMade } from '#domain/base/system-streams.ts';
import { isUpstream } from '#domain/cluster/balance/hidden-readers.ts';
import { isRecent } from '#domain/cluster/balance/spell.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { eachStream } from './row-rule.ts';

/** A work queue or interest stream has consumers, but keeps or removes messages that none of them gets. */
export function outOfReach(): FindingRule {
  return eachStream<never>('streamReach', (one) => {
    const { key, config, consumers } = one.row;
    const ledger = one.sources.balances.streamLedgers.get(key);
    if (!ledger?.reach || config === null || !consumers?.count || isSystemMade(key)) return null;
    // A schedule is a message that stays on a subject of its own.
    if (config.other['allow_msg_schedules'] === true || isUpstream(one.model, one.row)) return null;
    const { unreachable, unclaimed } = ledger.reach;
    if (unreachable === null) return 'unknown';
    const isDiscarding = isRecent(unclaimed, one.stamp.at, one.threshold('lost-within'));
    if (unreachable.least === 0 && !isDiscarding) return null;
    const isQueue = config.retention === 'workqueue';
    const some = ledger.consumers.slice(0, 50).map(({ latest }) => latest);
    const values = {
      subjects: config.subjects,
      filters: some.flatMap(({ config: { filterSubjects } }) => (filterSubjects.length === 0 ? '>' : filterSubjects)),
    };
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
