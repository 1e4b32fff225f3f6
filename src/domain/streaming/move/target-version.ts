import type { DomainName } from '#domain/base/ids.ts';
import { isKnownToLack } from '#domain/base/version.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { MoveRefusal } from './move.ts';

/** `null`: every responding server of the domain can hold a copy. */
export function versionRefusal(servers: Iterable<ServerModel>, domain: DomainName): MoveRefusal | null {
  for (const server of servers) {
    const isTarget = server.presence.kind === 'answering' && server.domain === domain;
    if (isTarget && isKnownToLack(server.version, 'channelCopies'))
      return { kind: 'targetTooOld', server: server.name, version: server.version ?? '' };
  }
  return null;
}
