import { domainName, streamName, type DomainName } from '../domain/base/ids';
import type { StreamNamesPage } from '../domain/replies/js-api';
import { field, named, nameOrNull, optional, rows, size } from './decode';
import { apiFamily } from './family';

/** `$JS.API.STREAM.NAMES`, one page of 1,024. `streams` is `null` where the account has none. */
export const streamNamesPage = apiFamily<StreamNamesPage>('STREAM.NAMES', (reply) => ({
  total: field(reply, 'total', size),
  offset: optional(reply, 'offset', size, 0),
  limit: optional(reply, 'limit', size, 0),
  names: rows(reply, 'streams', named(streamName)),
}));

/** Of an account, by the API that answered. */
export interface ApiInfo {
  /** The empty string where none is configured: servers leave it out then. */
  readonly domain: DomainName;
  readonly streams: number;
  readonly consumers: number;
}

/** `$JS.API.INFO`, asked under an account's prefix to find out whether the account is reached there. */
export const apiInfoReply = apiFamily<ApiInfo>('INFO', (reply) => ({
  domain: optional(reply, 'domain', nameOrNull(domainName), null) ?? domainName(''),
  streams: optional(reply, 'streams', size, 0),
  consumers: optional(reply, 'consumers', size, 0),
}));

const streamInfo = apiFamily('STREAM.INFO', () => null);

/** Stands before the reason, in the text of the error alone. */
const offline = /^stream is offline: /;

/**
 * Why a stream is not run, by the answer to its `STREAM.INFO`. `null`: it is, or nobody says why not. 2.11+.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/errors.json (`JSStreamOfflineReasonErrF`)
 */
export function offlineReason(payload: Uint8Array): string | null {
  const answer = streamInfo.read(payload);
  if (answer.ok || answer.error.kind !== 'refused' || answer.error.refusal.errorCode !== 10194) return null;
  return answer.error.refusal.description.replace(offline, '');
}
