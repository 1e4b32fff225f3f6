import { approximate, type Count, type Limit } from '../../base/count';
import { isSystemMade } from '../../base/system-streams';
import type { StreamModel } from '../../cluster/model/cluster-model';
import { realSettingsOf } from '../../cluster/model/real-settings';

/**
 * A way around a fault of the servers, which changes the stream's settings for as long as its peers change.
 *
 * - `limitsRetention`: with Limits retention, a new replica keeps every message although it has no consumers yet.
 * - `secondReplica`: an R1 stream gets a second replica, which becomes its leader and then its only one.
 */
export type Detour = 'limitsRetention' | 'secondReplica';

export interface StreamOnDetour {
  readonly stream: StreamModel;
  readonly detour: Detour;
}

/** Whether the stream's configuration can be changed and set back. */
export function takesTemporarySettings(stream: StreamModel): boolean {
  return stream.config?.sealed === false && !isSystemMade(stream.key) && realSettingsOf(stream) === null;
}

/**
 * With Limits retention, a stream also keeps what its consumers have acknowledged. It then refuses new messages at a
 * limit, so at least half of each must be free. A limit for each subject would refuse them at once, or discard old ones.
 */
export function hasRoomForLimitsRetention({ config, state }: StreamModel): boolean {
  if (config === null || state === null || config.maxMessagesPerSubject !== 'unlimited') return false;
  return isHalfFree(state.messages, config.maxMessages) && isHalfFree(state.bytes, config.maxBytes);
}

function isHalfFree(used: Count, limit: Limit): boolean {
  return limit === 'unlimited' || approximate(used) <= approximate(limit) / 2;
}
