import type { AccountQueryFailure } from '#domain/account/queries.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { AccountId, DomainName, StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isToken } from '#transport/subject.ts';
import type { TransportError } from '#transport/transport.ts';
import type { Family, ReplyProblem } from '#wire/decoded.ts';
import { streamReply } from '#wire/ops/change.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** Leaders respond in 2 to 9 ms, so one that misses this deadline is not responding rather than slow (ms). */
const deadline: DurationMs = 3000;

/** https://github.com/nats-io/nats-server/blob/v2.14.5/server/errors.json */
export const errorCodes = {
  unavailable: 10008,
  consumerNotFound: 10014,
  messageNotFound: 10037,
  sequenceNotFound: 10043,
  messageNotDeleted: 10057,
  streamNameInUse: 10058,
  streamNotFound: 10059,
  wrongLastSequence: 10071,
  streamOffline: 10118,
};

export type Queried<Value> = Promise<Result<Value, AccountQueryFailure>>;

/** The API of one account in one domain. */
export interface ApiAddress {
  readonly account: AccountId;
  readonly domain: DomainName;
}

/** Sends one read-only request to an account's API. `STREAM.INFO.ORDERS` is `['STREAM', 'INFO', 'ORDERS']`. */
export async function requestApi<T>(
  deps: PipelineDeps,
  { account, domain }: ApiAddress,
  tokens: readonly string[],
  body: string,
  family: Family<T>,
  deadlineMs = deadline,
): Queried<T> {
  const prefix = deps.apiPrefix(account, domain);
  if (prefix === null) return err({ kind: 'noAccess' });
  const subject = [...prefix, ...tokens];
  if (!subject.every(isToken)) return err({ kind: 'unsendable' });
  const answer = await deps.senders.ask(account, { subject, body }, deadlineMs);
  if (!answer.ok) return err(failureOf(answer.error));
  const reply = family.read(answer.value.payload);
  return reply.ok ? ok(reply.value) : err(refusalOf(reply.error));
}

/** Sends a change once. For the many small ones of a run, which has one audit entry. */
export async function changeApi(
  deps: PipelineDeps,
  { account, domain }: ApiAddress,
  tokens: readonly string[],
  body: string,
  deadlineMs = deadline,
): Queried<null> {
  const prefix = deps.apiPrefix(account, domain);
  if (prefix === null) return err({ kind: 'noAccess' });
  const request = { subject: [...prefix, ...tokens], body };
  if (!request.subject.every(isToken)) return err({ kind: 'unsendable' });
  const over = deps.senders.over(account, request);
  const answer = await deps.senders.change(over === null ? request : { ...request, over }, deadlineMs);
  if (!answer.ok) return err(failureOf(answer.error));
  const reply = streamReply.read(answer.value.payload);
  return reply.ok ? ok(null) : err(refusalOf(reply.error));
}

export function requestStreamInfo<T>(
  deps: PipelineDeps,
  place: StreamAddress,
  family: Family<T>,
  body = '',
  deadlineMs = deadline,
): Queried<T> {
  return requestApi(deps, place, ['STREAM', 'INFO', place.name], body, family, deadlineMs);
}

export function isRefusal(failure: AccountQueryFailure, code: keyof typeof errorCodes): boolean {
  return failure.kind === 'refused' && failure.code === errorCodes[code];
}

/** Converts a server's error response. Its text may contain host paths, which are removed. */
export function refusalOf(problem: ReplyProblem): AccountQueryFailure {
  if (problem.kind === 'undecodable') return { kind: 'unreadable' };
  const { errorCode, description } = problem.refusal;
  return { kind: 'refused', code: errorCode, description: withoutPaths(description) };
}

export function failureOf(error: TransportError): AccountQueryFailure {
  switch (error.code) {
    case 'notConnected':
    case 'notLive':
    case 'closed':
      return { kind: 'notLive' };
    case 'noResponders':
      return { kind: 'noAccess' };
    case 'denied':
      return { kind: 'denied' };
    case 'requestTooLarge':
    case 'tooLarge':
      return { kind: 'tooLarge', limitBytes: error.limitBytes };
    case 'timeout':
    case 'interrupted':
      return { kind: 'silent' };
    case 'outcomeUnknown':
      return { kind: 'outcomeUnknown' };
    case 'damaged':
      return { kind: 'unreadable' };
    case 'aborted':
      return { kind: 'aborted' };
  }
}
