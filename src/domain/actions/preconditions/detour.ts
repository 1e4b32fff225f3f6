/*
 * A detour is the way around the fault of interest streams: the stream has Limits retention for as long as its peers
 * change, so that a new replica keeps every message although it has no consumers yet.
 */
import { approximate, type Count, type Limit } from '../../base/count';
import { isSystemMade } from '../../base/system-streams';
import type { StreamModel } from '../../cluster/model/cluster-model';
import { realSettingsOf } from '../../cluster/model/real-settings';

/**
 * With Limits retention, a stream also keeps what its consumers have acknowledged. It then refuses new messages at a
 * limit, so at least half of each must be free. A limit for each subject would refuse them at once, or discard old ones.
 */
export function canTakeDetour(stream: StreamModel): boolean {
  const { key, config, state } = stream;
  if (config === null || state === null || config.sealed || isSystemMade(key)) return false;
  if (realSettingsOf(stream) !== null || config.maxMessagesPerSubject !== 'unlimited') return false;
  return isHalfFree(state.messages, config.maxMessages) && isHalfFree(state.bytes, config.maxBytes);
}

function isHalfFree(used: Count, limit: Limit): boolean {
  return limit === 'unlimited' || approximate(used) <= approximate(limit) / 2;
}
