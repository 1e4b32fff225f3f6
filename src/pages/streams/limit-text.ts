import type { ReportedStreamConfig } from '../../domain/replies/jsz';
import { formatList } from '../../ui/locale';
import type { Translate } from '../../ui/translate';
import { formatBytes, formatDuration } from '../../widgets/format';

/** Describes all of a stream's limits in one line. */
export function describeStreamLimits(t: Translate, config: ReportedStreamConfig): string {
  const parts = [
    formatIfLimited(config.maxMessages, (count) => t('streams:limitMessages', { count })),
    formatIfLimited(config.maxMessagesPerSubject, (count) => t('streams:limitPerSubject', { count })),
    formatIfLimited(config.maxBytes, formatBytes),
    formatIfLimited(config.maxMessageSize, (maxValue) =>
      t('streams:limitMessageSize', { size: formatBytes(maxValue) }),
    ),
    formatIfLimited(config.maxAge, (maxValue) => t('streams:limitAge', { age: formatDuration(maxValue) })),
    formatIfLimited(config.maxConsumers, (count) => t('streams:limitConsumers', { count })),
    formatIfLimited(config.consumerMaxAckPending, (count) => t('streams:limitAckPending', { count })),
    formatIfLimited(config.consumerMaxIdle, (maxValue) => t('streams:limitIdle', { age: formatDuration(maxValue) })),
  ].filter((part) => part !== null);
  return parts.length === 0 ? t('streams:noLimits') : formatList(parts, 'comma');
}

function formatIfLimited<Amount>(limit: Amount | 'unlimited', format: (maxValue: Amount) => string): string | null {
  return limit === 'unlimited' ? null : format(limit);
}
