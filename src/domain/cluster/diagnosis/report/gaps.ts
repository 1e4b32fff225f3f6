import type { AccessLevel } from '#domain/session/access/levels.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ItemSource } from './items.ts';

/** Why an item is unchecked. */
export type ReadinessGap =
  | 'disconnected'
  | 'starting'
  | 'ruleFailed'
  | 'needsCluster'
  | 'needsSystemUser'
  | 'serverMissing'
  | 'notRead'
  | 'oldVersion'
  | 'streamsUnknown'
  | 'consumersUnknown'
  | 'noList'
  | 'unclearAttempt'
  | 'suspected'
  | 'tooSoon';

export interface GapSources extends RuleSources {
  readonly level: AccessLevel;
  readonly hasExpectedList: boolean;
}

/** For each source, what it lacks, or `false`. */
export const gapIn: Readonly<Record<ItemSource, (sources: GapSources) => ReadinessGap | false>> = {
  servers: ({ level, model }) => {
    if (level === 'account') return 'needsCluster';
    return [...model.servers.values()].some(({ presence }) => !isResponding(presence)) && 'serverMissing';
  },
  varz: (sources) =>
    gapIn.servers(sources) || ((sources.varz?.value.length ?? 0) < sources.model.servers.size && 'notRead'),
  tls: ({ varz }) =>
    (varz?.value ?? []).some(({ listeners }) => listeners.some((one) => one.requiresTls === null)) && 'oldVersion',
  certificates: ({ varz }) =>
    (varz?.value ?? []).some(
      ({ listeners, certificates }) => certificates.length === 0 && listeners.some((one) => one.requiresTls),
    ) && 'oldVersion',
  sync: ({ varz }) => (varz?.value ?? []).every(({ syncInterval }) => syncInterval === null) && 'oldVersion',
  health: ({ model }) => {
    const reports = [...model.servers.values()].map(({ health }) => health);
    return reports.includes(null) ? 'notRead' : reports.some((one) => one?.ok === false) && 'suspected';
  },
  links: ({ links }) => links() === null && 'notRead',
  signIns: ({ level, refusedSignIns }) => (level !== 'system' || refusedSignIns() === null) && 'needsSystemUser',
  streams: ({ model: { summary, streams, accounts } }) =>
    (summary.reading !== null ||
      [...accounts.values()].some(({ isUnreported }) => isUnreported) ||
      summary.unseenAccounts.length > 0 ||
      summary.listing?.isListed === false ||
      [...streams.values()].some(({ config, group }) => config === null || group.leadership.kind !== 'led')) &&
    'streamsUnknown',
  replicas: ({ model }) => model.summary.listing !== undefined && 'needsCluster',
  consumers: ({ model: { summary } }) =>
    (summary.readingConsumers !== null ||
      Boolean(summary.omittedConsumers) ||
      Boolean(summary.listing?.silentConsumers)) &&
    'consumersUnknown',
  accounts: ({ accounts }) => accounts() === null && 'notRead',
  expected: ({ hasExpectedList }) => !hasExpectedList && 'noList',
};
