import * as v from 'valibot';
import { serverName, type ServerName } from '../../base/ids';
import { localMs, type LocalMs } from '../../base/time';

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

/** All pages are one holder, so that a colleague can continue. */
export const pageHolder = '';

export function isHeldBy(grant: StopGrant | null, server: ServerName, holder: string): boolean {
  return grant?.server === server && grant.holder === holder;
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

export function readStopGrant(value: unknown): StopGrant | null {
  return v.parse(v.fallback(v.nullable(stored), null), value);
}
