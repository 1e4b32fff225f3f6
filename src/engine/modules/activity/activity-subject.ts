import type { ActivityFacts, ActivityRow } from '#domain/actions/audit/activity.ts';
import {
  consumerKey,
  domainName,
  streamKey,
  type AccountId,
  type ConsumerName,
  type DomainName,
  type ServerName,
  type StreamName,
} from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

/** What an entry of the timeline is about. */
export type ActivitySubject = Pick<ActivityFacts, 'subject' | 'place'>;

export function serverSubject(server: ServerName): ActivitySubject {
  return { subject: server, place: { kind: 'server', server } };
}

interface AssetAddress {
  readonly domain?: DomainName;
  readonly account: AccountId | null;
  readonly stream: StreamName;
  readonly consumer: ConsumerName | null;
}

/** `accounts` supplies the names: in operator mode, advisories contain keys. */
export function assetSubject(accounts: ClusterModel['accounts'], address: AssetAddress): ActivitySubject {
  const { domain = domainName(''), account, stream, consumer } = address;
  const name = account === null ? '' : (accounts.get(account)?.name ?? account);
  const subject = [name, stream, ...(consumer === null ? [] : [consumer])].join('/');
  if (account === null) return { subject, place: null };
  const key = streamKey(domain, account, stream);
  const place: ActivityRow['place'] =
    consumer === null ? { kind: 'stream', stream: key } : { kind: 'consumer', consumer: consumerKey(key, consumer) };
  return { subject, place };
}

const relatedKinds: readonly (readonly ActivityRow['kind'][])[] = [
  ['quorumLost', 'streamElection', 'consumerElection'],
  ['backupBegun', 'backupEnded', 'backupFailed'],
  ['restoreBegun', 'restoreEnded'],
  ['consumerPaused', 'consumerResumed'],
  ['clientPinned', 'clientUnpinned'],
];

/** Repeated events fold into one entry, until the same subject has a different event of a related kind. */
export function threadOf(kind: ActivityRow['kind'], ...subject: readonly unknown[]): string {
  return JSON.stringify([relatedKinds.find((kinds) => kinds.includes(kind))?.[0] ?? kind, ...subject]);
}
