import { useMemo, useState } from 'react';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import { lowestVersion, versionsIn, type ServerVersions } from '#domain/base/version.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { EditedStream, PlacementScope, StreamContext } from '#domain/config/stream/context.ts';
import { suggestedReplicas } from '#domain/config/stream/suggested-replicas.ts';
import { useAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { withLabel } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { failureReasonText } from '#flows/wizard/failure-reason.ts';

/** In ms. Another user may create a stream in the meantime. */
const refreshIntervalMs = 30_000;
/** Accounts with more streams than this are queried only once, because every stream's leader responds to each query. */
const largeAccountStreams = 1_000;

export interface KnownContext {
  readonly context: StreamContext;
  readonly versions: ServerVersions;
  /** Whether all of the account's streams were read, so that a missing one does not exist. */
  readonly hasAllStreams: boolean;
  /** Where the stream is, and the streams of all domains. Omitted if there is only one domain. */
  readonly sites?: {
    readonly account: AccountId;
    readonly domain: DomainName;
    readonly streams: readonly StreamModel[];
  };
  /** The replicas that suit a new stream; `null` until what decides them has been read or has failed. */
  readonly replicas: number | null;
  /** Sentences describing what could not be checked. */
  readonly gaps: readonly string[];
}

/** Collects the cluster and account data that a stream configuration is validated against. */
export function useStreamContext(account: AccountId, domain: DomainName, edited: EditedStream | null): KnownContext {
  const { t } = useTranslation();
  const servers = useServers();
  // A tenant is not told how much room the servers have.
  const isTenant = useTenant() !== null;
  const connectedTo = useStatus()?.connectedTo ?? null;
  const [isLarge, setLarge] = useState(false);
  const streams = useAccountQuery('accountStreams', { account, domain }, isLarge ? {} : { every: refreshIntervalMs });
  const hasManyStreams = streams?.ok === true && streams.value.streams.length > largeAccountStreams;
  if (hasManyStreams !== isLarge) setLarge(hasManyStreams);
  const limits = useAccountQuery('accountLimits', { account, domain }, { every: refreshIntervalMs });
  const hasOtherDomains = servers.rows.some((server) => server.domain !== domain);
  const everywhere = useRows('streams', hasOtherDomains ? {} : null).rows;
  const known = useMemo((): KnownContext => {
    const rows = servers.rows;
    const room: PlacementScope = {
      fit: placementContext(rows),
      domain,
      cluster: rows.find(({ name }) => name === connectedTo)?.cluster ?? null,
    };
    const version = lowestVersion(room.fit.servers.values());
    const context: StreamContext = {
      version,
      streams: streams?.ok === true ? streams.value.streams : [],
      limits: limits?.ok === true ? limits.value : null,
      room: rows.length === 0 || isTenant ? null : room,
      edited,
    };
    const isRead = servers.loaded && limits !== null && (!isTenant || streams !== null);
    return {
      context,
      versions: versionsIn(rows, domain),
      replicas: isRead ? suggestedReplicas(context, rows.filter((row) => row.domain === domain).length) : null,
      hasAllStreams: streams?.ok === true && streams.value.complete,
      gaps: [
        ...streamGaps(t, streams),
        ...limitGaps(t, limits),
        ...(servers.loaded && rows.length === 0 ? [t('wizard:gap.servers')] : []),
        ...(servers.loaded && version === null ? [t('wizard:gap.version')] : []),
      ],
    };
  }, [t, servers, isTenant, connectedTo, streams, limits, domain, edited]);
  return useMemo(
    () => (everywhere.length === 0 ? known : { ...known, sites: { account, domain, streams: everywhere } }),
    [known, account, domain, everywhere],
  );
}

function streamGaps(t: Translate, streams: AccountQueryResult<'accountStreams'> | null): readonly string[] {
  if (streams === null) return [withLabel(t('wizard:gap.streams'), t('wizard:gap.reading'))];
  if (!streams.ok) return [withLabel(t('wizard:gap.streams'), failureReasonText(t, streams.error))];
  const missing = streams.value.total - streams.value.streams.length;
  return streams.value.complete ? [] : [t('wizard:gap.streamsPartly', { count: Math.max(missing, 1) })];
}

function limitGaps(t: Translate, limits: AccountQueryResult<'accountLimits'> | null): readonly string[] {
  if (limits === null) return [withLabel(t('wizard:gap.limits'), t('wizard:gap.reading'))];
  return limits.ok ? [] : [withLabel(t('wizard:gap.limits'), failureReasonText(t, limits.error))];
}
