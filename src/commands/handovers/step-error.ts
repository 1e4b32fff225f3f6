import type { AccountQueryError } from '#domain/account/queries.ts';
import type { HandoverError, simpleTroubles } from '#domain/handovers/handover.ts';
import { isPassing } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';

/** Stops a handover's step. The run catches it, so a step reads from top to bottom. */
class StepError extends Error {
  constructor(readonly trouble: HandoverError) {
    super(trouble.kind);
  }
}

export function stopStep(trouble: HandoverError | (typeof simpleTroubles)[number]): never {
  throw new StepError(typeof trouble === 'string' ? { kind: trouble } : trouble);
}

/** The value of a request. Its failure stops the step. */
export function must<Value>(result: Result<Value, AccountQueryError>): Value {
  return result.ok ? result.value : stopStep({ kind: 'request', failure: result.error });
}

export type HandoverAttempt<Value = void> = Promise<Result<Value, HandoverError>>;

export async function attempt<Value>(work: () => Promise<Value>): HandoverAttempt<Value> {
  try {
    return ok(await work());
  } catch (error) {
    if (error instanceof StepError) return err(error.trouble);
    throw error;
  }
}

/** Whether the cause may pass without a person: a cut link, a full state disk, or a server that is away. */
export function mayPass(trouble: HandoverError): boolean {
  if (trouble.kind === 'request') return isPassing(trouble.failure);
  return ['notSaved', 'replicasBehind', 'consumersSilent', 'unread'].includes(trouble.kind);
}

/** Works on so many items at a time, and starts no more after one has stopped. */
export async function forEach<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const parallel = 16;
  for (let at = 0; at < items.length; at += parallel) {
    const attempts = await Promise.all(items.slice(at, at + parallel).map((item) => attempt(() => work(item))));
    for (const one of attempts) if (!one.ok) stopStep(one.error);
  }
}
