import { approximate, type Count, type Limit } from '../../base/count';
import { isSystemMade } from '../../base/system-streams';
import type { StreamModel } from '../../cluster/model/cluster-model';
import { realSettingsOf } from '../../cluster/model/real-settings';
import type { Detour } from '../commands/detour';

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
