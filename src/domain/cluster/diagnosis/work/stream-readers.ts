import { oncePer } from '#lib/once-per.ts';
import { approximate, subtract, type Count } from '#domain/base/count.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { isUpstream } from '#domain/cluster/balance/hidden-readers.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { hasClient } from '#domain/cluster/model/consumer-plan.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { advanceGrowth, type Growth } from '#domain/cluster/diagnosis/growth.ts';
import { confirmed, type Case } from './case.ts';
import { eachStream } from './row-rule.ts';

/** Without a consumer, a work queue only fills up, and an interest stream discards what it accepts. */
export function streamWithoutConsumer(): FindingRule {
  return eachStream<{ since: LocalMs; lastSeq: Count }>('streamNoConsumer', (one) => {
    const { config, state, consumers } = one.row;
    if (!config || !state || !consumers || config.sealed || consumers.count > 0) return null;
    if (config.retention !== 'workqueue' && config.retention !== 'interest') return null;
    if (!consumers.complete) return 'unknown';
    if (isUpstream(one.model, one.row) || isSystemMade(one.row.key)) return null;
    const { since, lastSeq } = (one.kept = one.earlier ?? { since: one.stamp.at, lastSeq: state.lastSeq });
    const isQueue = config.retention === 'workqueue';
    const messages = approximate(isQueue ? state.messages : subtract(state.lastSeq, lastSeq));
    // At first sight, only the time of its last message shows that an interest stream is written to.
    const isWritten = !isQueue && !one.earlier && one.stamp.time - (state.lastTime ?? 0) < confirmed;
    if (messages <= 0 && !isWritten) return null;
    const code = isQueue ? 'workQueueNoConsumer' : 'interestNoConsumer';
    const values = { messages, since: { time: since } };
    const causedBy = [`expectedMissing:${one.row.key}`, `expectedMissing:${one.row.account}`];
    return { code, severity: 'P2', values, causedBy, holdFor: one.threshold('no-consumer-after') };
  });
}

/** A lower `max_consumers` says how many there are meant to be. */
const leastConsumerLimit = 10;

/** Clients leave ephemeral consumers behind, or the stream is about to refuse new consumers. */
export function consumerCount(): FindingRule {
  return eachStream<Growth>('streamConsumers', (one) => {
    const { key, config, consumers } = one.row;
    const count = consumers?.count ?? 0;
    if (count === 0 || config === null) return null;
    const leak = one.threshold('idle-ephemerals-warn');
    const idle = one.reaches(count, leak) ? idleEphemerals(consumersOf(one.model, key)).length : 0;
    if (idle > 0) one.kept = advanceGrowth(one.earlier, one.stamp.at, idle, one.threshold('growth-window'));
    // Those that were left behind stay a problem when no more are added.
    if (one.kept && one.reaches(idle, leak) && (one.kept.rate > 0 || one.raised === 'ephemeralLeak'))
      return { code: 'ephemeralLeak', severity: 'P3', values: { idle, consumers: count }, since: one.kept.since };
    const { max, limit } = consumerLimitOf(one, count);
    if (max < leastConsumerLimit || !one.reaches(count / max, one.threshold('limit-warn'))) return null;
    return {
      code: 'streamConsumerLimit',
      severity: 'P3',
      values: { consumers: count, max, limit },
      holdFor: confirmed,
    };
  });
}

/** The server's default applies unless the stream or its account has a limit. The account's has a rule of its own. */
function consumerLimitOf({ row, model, sources }: Case<StreamModel, Growth>, count: number) {
  const {
    config,
    group: { leadership },
    account,
  } = row;
  if (config && config.maxConsumers !== 'unlimited')
    return { limit: 'max_consumers', max: approximate(config.maxConsumers) };
  const server = leadership.kind === 'led' ? model.servers.get(leadership.by) : undefined;
  const preset = server?.totals?.limits?.maxConsumers ?? 'unlimited';
  const hasAccountLimit = () =>
    sources
      .accounts()
      ?.value.accounts.find(({ id }) => id === account)
      ?.jetStream?.quotas.some(({ consumers }) => typeof consumers.limit === 'number');
  // More consumers than the default allows show that another limit applies.
  const applies = preset !== 'unlimited' && count <= preset && 2 * count > preset && hasAccountLimit() !== true;
  return { limit: 'default_max_consumers', max: applies ? approximate(preset) : Infinity };
}

function isIdleEphemeral(consumer: ConsumerModel): boolean {
  return consumer.config?.durable === false && !hasClient(consumer);
}

const idleEphemerals = oncePer((consumers: readonly ConsumerModel[]) => consumers.filter(isIdleEphemeral));
