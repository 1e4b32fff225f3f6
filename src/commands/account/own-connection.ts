import type { AccountQueryError } from '#domain/account/queries.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import { streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { BucketAddress, StoreError } from '#transport/account-stores.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** The account's own connection. */
export function ownConnection(deps: PipelineDeps, account: AccountId): Result<Transport, AccountQueryError> {
  const transport = deps.senders.own(account);
  if (transport === null) return err({ kind: 'needsConnection' });
  return transport.state === 'live' ? ok(transport) : err({ kind: 'notLive' });
}

export interface OwnBucket {
  readonly transport: Transport;
  readonly place: BucketAddress;
}

/** A bucket, accessed over its account's own connection. */
export function ownBucket(
  deps: PipelineDeps,
  stream: StreamKey,
  prefix: 'KV_' | 'OBJ_',
): Result<OwnBucket, AccountQueryError> {
  const { account, domain, name } = streamPlace(stream);
  const transport = ownConnection(deps, account);
  if (!transport.ok) return transport;
  const api = deps.apiPrefix(account, domain);
  if (api === null) return err({ kind: 'noAccess' });
  const bucket = name.slice(prefix.length);
  // The names that the client libraries accept.
  if (!name.startsWith(prefix) || !/^[-\w]+$/.test(bucket)) return err({ kind: 'unsendable' });
  return ok({ transport: transport.value, place: { api: api.join('.'), bucket, stream: name } });
}

/**
 * An object store that is safe to write to. A store's subjects contain no domain and cross leaf node connections, so a
 * write would also change a store of the same name in another domain. A mirror listens on no subject.
 */
export function writableObjectStore(deps: PipelineDeps, stream: StreamKey): Result<OwnBucket, AccountQueryError> {
  const { account, name } = streamPlace(stream);
  const hasNamesake = [...(deps.model()?.streams.values() ?? [])].some(
    (other) => other.key !== stream && other.account === account && other.name === name && other.mirror === null,
  );
  return hasNamesake ? err({ kind: 'sharedSubjects' }) : ownBucket(deps, stream, 'OBJ_');
}

/**
 * For requests sent to a stream or consumer rather than to the API, where no responders means that nothing is
 * listening.
 */
export function clientFailure(fault: StoreError): AccountQueryError {
  if (fault.code === 'noResponders') return { kind: 'nobodyListens' };
  if (fault.code !== 'refused') return failureOf(fault);
  return { kind: 'refused', code: fault.errorCode, description: withoutPaths(fault.description) };
}
