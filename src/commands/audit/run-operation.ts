import type { JobId } from '#domain/account/client-queries.ts';
import { natureOf } from '#domain/actions/audit/operation.ts';
import { outcomeOfFailure, unconfirmed } from '#contract/audit-rule.ts';
import { ruleOf, type Operation } from '#contract/contract.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { AuditRefusal } from '#domain/actions/audit/entry.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, type Result } from '#lib/result.ts';
import { lastUpdate } from '#commands/account/job-ops.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { once } from '#commands/interlock/once.ts';
import { openEntry } from './operation-entry.ts';
import { seriesEntry } from './series.ts';

export interface OperationCall<Value, Failure> {
  readonly name: Operation;
  readonly args: unknown;
  readonly page: QueryingPage;
  readonly run: (deps: PipelineDeps) => Promise<Result<Value, Failure>>;
  /** The response to a write whose entry cannot be recorded. */
  readonly refuse: (reason: AuditRefusal) => Failure;
}

/** Runs an operation with the entry that the contract gives it. The response does not wait until the outcome is recorded. */
export function runOperation<Value, Failure extends AccountQueryError | OpError>(
  deps: PipelineDeps,
  { name, args, page, run, refuse }: OperationCall<Value, Failure>,
): Promise<Result<Value, Failure>> {
  const rule = ruleOf(name).audit;
  const operation = typeof rule === 'object' && rule.entry(args, page);
  if (!operation) return run(deps);
  const audited = async (lasts?: (until: Promise<unknown>) => void): Promise<Result<Value, Failure>> => {
    const { seriesPause } = rule;
    const entry =
      seriesPause === undefined ? openEntry(deps, operation) : seriesEntry(deps, page, operation, seriesPause);
    const reason = await entry.refusal;
    if (reason !== null) {
      void entry.end({ outcome: { kind: 'aborted', reason } });
      return err(refuse(reason));
    }
    const endOfJob = (job: JobId) => {
      const update = lastUpdate(page, job);
      lasts?.(update);
      return update;
    };
    const response = run({ ...deps, audited: {} });
    void response
      .then((result) =>
        result.ok ? (rule.end?.(result.value, args, endOfJob) ?? {}) : { outcome: outcomeOfFailure(result.error) },
      )
      .then(entry.end, () => entry.end({ outcome: unconfirmed }));
    return response;
  };
  // Two files cannot be compared, and an object that has just been uploaded is not replaced without a confirmation.
  return natureOf(operation) === 'write' && operation.kind !== 'objectUpload'
    ? once(page, [name, args], audited)
    : audited();
}
