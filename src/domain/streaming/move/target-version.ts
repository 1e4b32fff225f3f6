import type { DomainName } from '#domain/base/ids.ts';
import { compareVersions, parseVersion, type Version } from '#domain/base/version.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { MoveRefusal } from './move.ts';

/** `first_seq`, metadata and subject transforms. */
const moveSince: Version = { major: 2, minor: 10, patch: 0, pre: '' };

/** `null`: every responding server of the domain can hold a copy. */
export function versionRefusal(servers: Iterable<ServerModel>, domain: DomainName): MoveRefusal | null {
  for (const server of servers) {
    const version = parseVersion(server.version ?? '');
    const isTarget = server.presence.kind === 'answering' && server.domain === domain;
    if (isTarget && version !== null && compareVersions(version, moveSince) < 0)
      return { kind: 'targetTooOld', server: server.name, version: server.version ?? '' };
  }
  return null;
}
