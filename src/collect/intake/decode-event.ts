import { accountId, type AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Advisory, Observation } from '#domain/replies/observation.ts';
import { err, ok } from '#lib/result.ts';
import { advisoryEvent } from '#wire/advisory.ts';
import type { Decoded } from '#wire/decoded.ts';
import { departureEvent } from '#wire/events.ts';
import { statszReply } from '#wire/statsz.ts';

/** Decodes an event by its subject. Never throws. An unrelated subject yields no observations. */
export function decodeEvent(
  subject: string,
  payload: Uint8Array,
  at: LocalMs,
  account?: AccountId,
): Decoded<readonly Observation[]> {
  if (subject.startsWith('$SYS.SERVER.')) return serverEvent(subject.slice(subject.lastIndexOf('.') + 1), payload, at);
  const match = /^(?:([^.]+)\.)?\$JS\.EVENT\.ADVISORY\./.exec(subject);
  if (!match && account === undefined) return ok([]);
  const decoded = advisoryEvent.read(payload);
  const observed = (advisory: Advisory): Observation => ({ kind: 'advisory', at, advisory });
  const prefix = account ?? match?.[1];
  if (prefix !== undefined) return ok(imported(decoded, prefix).map(observed));
  return decoded.ok ? ok([observed(decoded.value)]) : err(decoded.error);
}

function serverEvent(what: string, payload: Uint8Array, at: LocalMs): Decoded<readonly Observation[]> {
  switch (what) {
    case 'STATSZ': {
      const decoded = statszReply.read(payload);
      return decoded.ok ? ok([{ kind: 'statsz', at, reply: decoded.value }]) : err(decoded.error);
    }
    case 'SHUTDOWN':
    case 'LAMEDUCK': {
      const decoded = departureEvent.read(payload);
      if (!decoded.ok) return err(decoded.error);
      const how = what === 'SHUTDOWN' ? 'shutdown' : 'lameduck';
      return ok([{ kind: 'departure', at, server: decoded.value, how }]);
    }
    default:
      return ok([]);
  }
}

/**
 * An advisory belongs to the account that it was imported from. Any client of that account may have published it, so it
 * tells only of that account's streams and consumers, and if it cannot be read, that says nothing about the servers.
 */
function imported(decoded: Decoded<Advisory>, prefix: string): readonly Advisory[] {
  return decoded.ok && 'account' in decoded.value ? [{ ...decoded.value, account: accountId(prefix) }] : [];
}
