import { approximate, subtract, type Count } from '../../../base/count';
import type { LocalMs } from '../../../base/time';
import type { ClusterModel, ConsumerModel, StreamModel } from '../../model/cluster-model';
import type { FindingRule } from '../finding-rule';
import { confirmed } from './case';
import { consumersOf } from './consumers-of';
import { advanceGrowth, type Growth } from '../growth';
import { hasClient } from './progress';
import { eachStream } from './row-rule';

/** Without a consumer, a work queue only fills up, and an interest stream discards what it accepts. */
export function streamWithoutConsumer(): FindingRule {
  return eachStream<{ since: LocalMs; lastSeq: Count }>('streamNoConsumer', (one) => {
    const { config, state, consumers } = one.row;
    if (!config || !state || !consumers || config.sealed || consumers.count > 0) return null;
    if (config.retention !== 'workqueue' && config.retention !== 'interest') return null;
    if (!consumers.complete) return 'unknown';
    if (isUpstream(one.model, one.row)) return null;
    const { since, lastSeq } = (one.kept = one.earlier ?? { since: one.stamp.at, lastSeq: state.lastSeq });
    const isQueue = config.retention === 'workqueue';
    const messages = approximate(isQueue ? state.messages : subtract(state.lastSeq, lastSeq));
    if (messages <= 0) return null;
    const code = isQueue ? 'workQueueNoConsumer' : 'interestNoConsumer';
    const values = { messages, since: { time: since } };
    const causedBy = [`expectedMissing:${one.row.key}`, `expectedMissing:${one.row.account}`];
    return { code, severity: 'P2', values, causedBy, holdFor: one.threshold('no-consumer-after') };
  });
}

const upstreamNames = new WeakMap<ClusterModel['streams'], ReadonlySet<string>>();

/** Mirrors and sources read through consumers that are not listed. An external one may mean any account's stream. */
function isUpstream({ streams }: ClusterModel, { domain, account, name }: StreamModel): boolean {
  const names = upstreamNames.get(streams) ?? new Set([...streams.values()].flatMap(upstreamNamesOf));
  upstreamNames.set(streams, names);
  return names.has(name) || names.has(`${domain}\n${account}\n${name}`);
}

function upstreamNamesOf({ domain, account, config, mirror, sources }: StreamModel): readonly string[] {
  const external = [mirror, ...sources].flatMap((link) => (link?.external === undefined ? [] : link.name));
  const configured = config === null ? [] : [config.mirrorOf ?? [], config.sourcesOf].flat();
  return configured.map((name) => (external.includes(name) ? name : `${domain}\n${account}\n${name}`));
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
    const idle = one.reaches(count, leak) ? consumersOf(one.model, key).filter(isIdleEphemeral).length : 0;
    if (idle > 0) one.kept = advanceGrowth(one.earlier, one.stamp.at, idle, one.threshold('growth-window'));
    // Those that were left behind stay a problem when no more are added.
    if (one.kept && one.reaches(idle, leak) && (one.kept.rate > 0 || one.raised === 'ephemeralLeak'))
      return { code: 'ephemeralLeak', severity: 'P3', values: { idle, consumers: count }, since: one.kept.since };
    const max = config.maxConsumers === 'unlimited' ? Infinity : approximate(config.maxConsumers);
    if (max < leastConsumerLimit || !one.reaches(count / max, one.threshold('limit-warn'))) return null;
    return { code: 'streamConsumerLimit', severity: 'P3', values: { consumers: count, max }, holdFor: confirmed };
  });
}

function isIdleEphemeral(consumer: ConsumerModel): boolean {
  return consumer.config?.durable === false && !hasClient(consumer);
}
