/** What the errors of the JetStream API mean. */
import type { AccountQueryError } from '#domain/account/queries.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { TransportError } from '#transport/transport.ts';
import type { ReplyProblem } from '#wire/decoded.ts';

/** https://github.com/nats-io/nats-server/blob/v2.14.5/server/errors.json */
const errorCodes = {
  unavailable: 10008,
  consumerNotFound: 10014,
  messageNotFound: 10037,
  sequenceNotFound: 10043,
  messageTooLarge: 10054,
  messageNotDeleted: 10057,
  streamNameInUse: 10058,
  streamNotFound: 10059,
  wrongLastSequence: 10071,
  storeFailed: 10077,
  headersTooLarge: 10097,
  streamOffline: 10118,
  consumerOffline: 10119,
  ackPendingExceeded: 10121,
  moveNotInProgress: 10129,
  lastSequenceInFlight: 10164,
  tooManyRequests: 10167,
};

export type ErrorName = keyof typeof errorCodes;

/** For a failed query and for the outcome of an action. */
export function isRefusal(
  failure: { readonly kind: string; readonly code?: unknown },
  ...names: readonly ErrorName[]
): boolean {
  return names.some((name) => failure.code === errorCodes[name]);
}

/** What a server says of a stream or consumer that the meta leader does not have either. */
export function notFound(what: 'stream' | 'consumer'): AccountQueryError {
  return { kind: 'refused', code: errorCodes[`${what}NotFound`], description: `${what} not found` };
}

const passingKinds = ['silent', 'outcomeUnknown', 'notLive', 'needsConnection', 'noAccess', 'nobodyListens'];

/** Whether the cause may pass without a person, as an election, a cut link or the restart of a server does. */
export function isPassing(failure: Parameters<typeof isRefusal>[0]): boolean {
  return (
    passingKinds.includes(failure.kind) ||
    isRefusal(failure, 'unavailable', 'streamOffline', 'consumerOffline', 'lastSequenceInFlight', 'tooManyRequests')
  );
}

/** The stream does not have the message that was to be deleted. Its code also stands for a deletion that has failed. */
export function isDeletedAlready(failure: AccountQueryError): boolean {
  return (
    isRefusal(failure, 'sequenceNotFound') ||
    (failure.kind === 'refused' && /no message found|message not found/i.test(failure.description))
  );
}

/** Converts a server's error response. Its text may contain host paths, which are removed. */
export function refusalOf(problem: ReplyProblem): AccountQueryError {
  if (problem.kind === 'undecodable') return { kind: 'unreadable' };
  const { errorCode, description } = problem.refusal;
  return { kind: 'refused', code: errorCode, description: withoutPaths(description) };
}

export function failureOf(error: TransportError): AccountQueryError {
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
