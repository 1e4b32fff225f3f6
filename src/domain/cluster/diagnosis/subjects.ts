import { streamPlace, type ClusterName, type DomainName, type ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingSubject } from './finding.ts';

export function serverSubject(server: ServerName): FindingSubject {
  return { kind: 'server', server, name: server };
}

export function metaSubject(domain: DomainName): FindingSubject {
  return { kind: 'meta', domain, name: domain };
}

export function streamSubject({ key, accountName, name }: StreamModel): FindingSubject {
  return { kind: 'stream', stream: key, name: `${accountName} / ${name}` };
}

export function consumerSubject({ accounts }: ClusterModel, { key, stream, name }: ConsumerModel): FindingSubject {
  const place = streamPlace(stream);
  const account = accounts.get(place.account)?.name ?? place.account;
  return { kind: 'consumer', consumer: key, name: `${account} / ${place.name} / ${name}` };
}

/** The id of the finding that a server is down or leaving. For `causedBy`. */
export function serverDownId(server: ServerName): string {
  return `serverDown:${server}`;
}

/**
 * The id of the finding that a route of this cluster is broken. For the `causedBy` of anything that this explains: a
 * server that is running but not responding, replicas out of contact or behind, elections.
 */
export function routeBrokenId(cluster: ClusterName | null): string {
  return `routeBroken:${cluster ?? ''}`;
}

/** Outlasts a restart, which a name need not. */
export function subjectKey(subject: FindingSubject): string {
  switch (subject.kind) {
    case 'server':
      return subject.server;
    case 'meta':
      return subject.domain;
    case 'stream':
      return subject.stream;
    case 'consumer':
      return subject.consumer;
    case 'account':
      return subject.account;
    case 'cluster':
      return '';
  }
}
