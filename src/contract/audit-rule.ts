import type { JobId, JobUpdate } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { AuditedOperation, OperationTally } from '#domain/actions/audit/operation.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { OpError } from '#domain/session/access/errors.ts';

/** What an operation leaves in the audit log. */
export type AuditRule<Args, Value> =
  | EntryRule<Args, Value>
  | 'readsOnly'
  /** It changes the cluster only through actions, each of which has its entry. */
  | 'actions'
  /** It is about a page's own connections, so the service does it for nobody. */
  | 'ownSession'
  /** The service prints it. Each open frame causes one every few minutes, which would displace all other entries. */
  | 'printed';

export interface EntryRule<Args, Value> {
  /** `null`: with these arguments it only reads, or is an action. */
  readonly entry: (args: Args, page: Pick<QueryingPage, 'service'>) => AuditedOperation | null;
  /** What a response that is no error means. Default: it is done. */
  readonly end?: (
    value: Value,
    args: Args,
    endOfJob: (job: JobId) => Promise<JobUpdate | null>,
  ) => OperationEnding | Promise<OperationEnding>;
  /** A page's requests with the same entry are a series, until one fails or is the last, or none comes for this long. */
  readonly seriesPause?: DurationMs;
}

export interface OperationEnding {
  /** Omitted: it is done. */
  readonly outcome?: Outcome;
  readonly tally?: OperationTally;
  /** More requests of its series may follow. */
  readonly goesOn?: boolean;
}

export const stopped: Outcome = { kind: 'notVerified', reason: 'calledOff' };
export const unconfirmed: Outcome = { kind: 'notVerified', reason: 'timeout' };

/** `reason` is a code. A server's own words are left out, because they may quote a header. */
export function failed(reason: string, code: number | null = null): Outcome {
  return { kind: 'failed', code, description: reason };
}

export function outcomeOfFailure(failure: AccountQueryError | OpError): Outcome {
  if (!('kind' in failure)) return failed(failure.code);
  if (failure.kind === 'aborted') return stopped;
  if (failure.kind === 'outcomeUnknown' || failure.kind === 'silent') return unconfirmed;
  if (failure.kind === 'connectionLost') return { kind: 'notVerified', reason: 'connectionLost' };
  if (failure.kind === 'notSent') return failed(failure.reason);
  return failed(failure.kind, failure.kind === 'refused' ? failure.code : null);
}
