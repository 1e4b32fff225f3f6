import { useMemo } from 'react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { lowestVersion, versionsIn } from '#domain/base/version.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { ConsumerContext } from '#domain/config/consumer/context.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { serverLimits } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { withLabel } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { failureReasonText } from '#flows/wizard/failure-reason.ts';

/** In ms. Another user may create a consumer in the meantime. */
const refreshIntervalMs = 30_000;

export interface KnownConsumerContext {
  readonly context: ConsumerContext;
  /** Sentences describing what could not be checked. */
  readonly gaps: readonly string[];
}

/** Collects the cluster and account data that a consumer is validated against. */
export function useConsumerContext(
  key: StreamKey,
  stream: StreamConfig,
  edited: ConsumerConfig | null,
): KnownConsumerContext {
  const { t } = useTranslation();
  const { account, domain } = streamPlace(key);
  const servers = useServers();
  const consumers = useAccountQuery('streamConsumers', { stream: key }, { every: refreshIntervalMs });
  const limits = useAccountQuery('accountLimits', { account, domain }, { every: refreshIntervalMs });
  return useMemo(() => {
    const version = lowestVersion(servers.rows);
    const unread = (answer: typeof consumers | typeof limits) =>
      answer === null ? t('wizard:gap.reading') : answer.ok ? null : failureReasonText(t, answer.error);
    const [noConsumers, noLimits] = [unread(consumers), unread(limits)];
    return {
      context: {
        version,
        versions: versionsIn(servers.rows, domain),
        stream,
        consumers: consumers?.ok === true ? consumers.value.consumers : [],
        limits: limits?.ok === true ? limits.value : null,
        serverLimits: serverLimits({ fit: placementContext(servers.rows), domain }),
        edited,
      },
      gaps: [
        ...(noConsumers === null ? [] : [withLabel(t('wizard:gap.consumers'), noConsumers)]),
        ...(noLimits === null ? [] : [withLabel(t('wizard:gap.limits'), noLimits)]),
        ...(servers.loaded && version === null ? [t('wizard:gap.version')] : []),
      ],
    };
  }, [t, servers, domain, consumers, limits, stream, edited]);
}
