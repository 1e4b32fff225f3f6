import { domainName, streamName, type DomainName } from '#domain/base/ids.ts';
import type { StreamNamesPage } from '#domain/replies/js-api.ts';
import { field, named, nameOrNull, optional, rows, size } from './decode.ts';
import { apiFamily } from './family.ts';

/**
 * `$JS.API.STREAM.NAMES`, one page of 1,024. `streams` is `null` if the account has none.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L453
 */
export const streamNamesPage = apiFamily<StreamNamesPage>('STREAM.NAMES', (reply) => ({
  total: field(reply, 'total', size),
  offset: optional(reply, 'offset', size, 0),
  limit: optional(reply, 'limit', size, 0),
  names: rows(reply, 'streams', named(streamName)),
}));

/** Account info, from the API that responded. */
export interface ApiInfo {
  /** Empty if no domain is configured, in which case servers omit it. */
  readonly domain: DomainName;
  readonly streams: number;
  readonly consumers: number;
}

/** `$JS.API.INFO`, requested under an account's prefix to check whether the account is reachable there. */
export const apiInfoReply = apiFamily<ApiInfo>('INFO', (reply) => ({
  domain: optional(reply, 'domain', nameOrNull(domainName), null) ?? domainName(''),
  streams: optional(reply, 'streams', size, 0),
  consumers: optional(reply, 'consumers', size, 0),
}));

const streamInfo = apiFamily('STREAM.INFO', () => null);

/** Precedes the reason, which appears only in the error text. */
const offline = /^stream is offline: /;

/**
 * Why a stream is offline, from its `STREAM.INFO` response (2.11+). `null`: it is running, or no reason is given.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/errors.json (`JSStreamOfflineReasonErrF`)
 */
export function offlineReason(payload: Uint8Array): string | null {
  const answer = streamInfo.read(payload);
  if (answer.ok || answer.error.kind !== 'refused' || answer.error.refusal.errorCode !== 10194) return null;
  return answer.error.refusal.description.replace(offline, '');
}
