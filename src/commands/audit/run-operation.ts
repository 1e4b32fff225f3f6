import { outcomeOfFailure, unconfirmed } from '#contract/audit-rule.ts';
import { ruleOf, type Operation } from '#contract/contract.ts';
import type { AccountQueryFailure } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { AuditRefusal } from '#domain/actions/audit/entry.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, type Result } from '#lib/result.ts';
import { lastUpdate } from '#commands/account/job-ops.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { openEntry } from './operation-entry.ts';
import { seriesEntry } from './series.ts';

export interface OperationCall<Value, Failure> {
  readonly name: Operation;
  readonly args: unknown;
  readonly page: QueryingPage;
  readonly run: () => Promise<Result<Value, Failure>>;
  /** The response to a write whose entry cannot be recorded. */
  readonly refuse: (reason: AuditRefusal) => Failure;
}

/** Runs an operation with the entry that the contract gives it. The response does not wait until the outcome is recorded. */
export async function runOperation<Value, Failure extends AccountQueryFailure | OpError>(
  deps: PipelineDeps,
  { name, args, page, run, refuse }: OperationCall<Value, Failure>,
): Promise<Result<Value, Failure>> {
  const rule = ruleOf(name).audit;
  const operation = typeof rule === 'object' && rule.entry(args, page);
  if (!operation) return run();
  const { seriesPause } = rule;
  const entry =
    seriesPause === undefined ? openEntry(deps, operation) : seriesEntry(deps, page, operation, seriesPause);
  const reason = await entry.refusal;
  if (reason !== null) {
    void entry.end({ outcome: { kind: 'aborted', reason } });
    return err(refuse(reason));
  }
  const response = run();
  void response
    .then((result) =>
      result.ok
        ? (rule.end?.(result.value, args, (job) => lastUpdate(page, job)) ?? {})
        : { outcome: outcomeOfFailure(result.error) },
    )
    .then(entry.end, () => entry.end({ outcome: unconfirmed }));
  return response;
}
