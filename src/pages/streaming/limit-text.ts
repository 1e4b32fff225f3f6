import type { ChannelLimits } from '#domain/streaming/system/channel.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import type { Translate } from '#text/translator.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';

/** Each limit with its name in exports. */
export const limitFields = [
  { key: 'maxMessages', id: 'max_msgs', format: formatCount },
  { key: 'maxBytes', id: 'max_bytes', format: formatBytes },
  { key: 'maxAge', id: 'max_age_ms', format: formatExactDuration },
  { key: 'maxSubscriptions', id: 'max_subs', format: formatCount },
  { key: 'maxInactivity', id: 'max_inactivity_ms', format: formatExactDuration },
] as const;

export function limitText(t: Translate, limits: ChannelLimits, { key, format }: (typeof limitFields)[number]): string {
  return limits[key] === 0 ? t('streaming:limits.unlimited') : format(limits[key]);
}
