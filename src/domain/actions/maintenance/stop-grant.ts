import * as v from 'valibot';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';

/** The permission to stop a server. A cluster has one at most. */
export interface StopGrant {
  readonly server: ServerName;
  /** The id of the process that may stop. */
  readonly process: string;
  /** Tells two scripts apart, even if they have one token and ask for the same server. */
  readonly holder: string;
  readonly person: string | null;
  readonly since: LocalMs;
  readonly until: LocalMs;
}

/** `unreadable`: the document is damaged, so nobody knows whether a server holds the grant. */
export type StoredGrant = StopGrant | 'unreadable' | null;

export const longestGrant: DurationMs = 24 * 3_600_000;

/** Names an unreadable grant in the request that cancels it. */
export const unknownHolder = '?';

/** All pages are one holder, so that a colleague can continue. */
export const pageHolder = '';

export function isHeldBy(grant: StoredGrant, server: ServerName, holder: string): boolean {
  return grant !== 'unreadable' && grant?.server === server && grant.holder === holder;
}

/** Whether its server may still stop. A page restarts its server once, and a script may do so twice. */
export function isBinding({ server, holder, process }: StopGrant, { servers }: ClusterModel): boolean {
  const own = servers.get(server);
  return own !== undefined && isInService(own.presence) && (holder !== pageHolder || own.id === process);
}

const time = v.pipe(v.number(), v.finite(), v.transform(localMs));
const stored = v.object({
  server: v.pipe(v.string(), v.transform(serverName)),
  process: v.string(),
  holder: v.string(),
  person: v.nullable(v.string()),
  since: time,
  until: time,
});

export function readStopGrant(value: unknown): StoredGrant {
  const read = v.safeParse(v.nullable(stored), value);
  return read.success ? read.output : 'unreadable';
}
