/*
 * A detour is the way around the fault of interest streams: the stream has Limits retention for as long as its peers
 * change, so that a replica keeps every message although its consumers have not come yet, or have already left.
 */
import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import { removedFrom } from '#domain/cluster/losses/compare.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { realSettingsOf } from '#domain/cluster/model/real-settings.ts';

/**
 * A new replica replays the stream's Raft log, and with Limits retention it stores the messages again that the others
 * have removed. If they fill it, it takes no more. Servers compact the log at this size.
 * https://github.com/nats-io/nats-server/blob/v2.14.10/server/jetstream_cluster.go#L3470
 */
const longestLog = { messages: 65_536, bytes: 8 * 2 ** 20 };

/** `notReady`: the stream has not been read, or has temporary settings already. */
export type DetourObstacle = 'notReady' | 'unchangeable' | 'perSubject' | 'unwanted' | 'maxMsgs' | 'maxBytes';

/**
 * With Limits retention, a stream also keeps what its consumers have acknowledged. It then refuses new messages at a
 * limit, so at least half of each must be free. A limit for each subject would refuse them at once, or discard old ones.
 * Messages that no consumer wants would stay afterwards, and take the room of those that one needs.
 */
export function detourObstacle(stream: StreamModel): DetourObstacle | null {
  const { key, config, state, replicas, consumers } = stream;
  if (config === null || state === null || realSettingsOf(stream) !== null) return 'notReady';
  if (config.sealed || isSystemMade(key)) return 'unchangeable';
  if (config.maxMessagesPerSubject !== 'unlimited') return 'perSubject';
  const isLimited = config.maxMessages !== 'unlimited' || config.maxBytes !== 'unlimited';
  if (isLimited && consumers?.hasUnwanted === true) return 'unwanted';
  const replayed = replicas.length > 1 ? Math.min(removedFrom(state), longestLog.messages) : 0;
  if (!hasRoom(state.messages, replayed, config.maxMessages)) return 'maxMsgs';
  return hasRoom(state.bytes, replayed > 0 ? longestLog.bytes : 0, config.maxBytes) ? null : 'maxBytes';
}

function hasRoom(used: Count, replayed: number, limit: Limit): boolean {
  if (limit === 'unlimited') return true;
  return approximate(used) <= approximate(limit) / 2 && approximate(used) + replayed <= approximate(limit);
}
