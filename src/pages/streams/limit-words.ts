import type { ReportedStreamConfig } from '../../domain/replies/jsz';
import { formatList } from '../../ui/locale';
import type { Translate } from '../../ui/translate';
import { formatBytes, formatDuration } from '../../widgets/format';

/** Every limit that a stream has, in one line. */
export function limitWords(t: Translate, config: ReportedStreamConfig): string {
  const parts = [
    told(config.maxMessages, (count) => t('streams:limitMessages', { count })),
    told(config.maxMessagesPerSubject, (count) => t('streams:limitPerSubject', { count })),
    told(config.maxBytes, formatBytes),
    told(config.maxMessageSize, (most) => t('streams:limitMessageSize', { size: formatBytes(most) })),
    told(config.maxAge, (most) => t('streams:limitAge', { age: formatDuration(most) })),
    told(config.maxConsumers, (count) => t('streams:limitConsumers', { count })),
    told(config.consumerMaxAckPending, (count) => t('streams:limitAckPending', { count })),
    told(config.consumerMaxIdle, (most) => t('streams:limitIdle', { age: formatDuration(most) })),
  ].filter((part) => part !== null);
  return parts.length === 0 ? t('streams:noLimits') : formatList(parts, 'comma');
}

function told<Amount>(limit: Amount | 'unlimited', words: (most: Amount) => string): string | null {
  return limit === 'unlimited' ? null : words(limit);
}
