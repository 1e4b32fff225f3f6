import type { OperationEnding } from '#contract/audit-rule.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { AuditedOperation, OperationTally } from '#domain/actions/audit/operation.ts';
import { compare } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { openEntry, type OpenEntry } from './operation-entry.ts';

/** Each page's series that wait for their next request, by what they ask for. */
const waiting = new WeakMap<QueryingPage, Map<string, WaitingSeries>>();

interface WaitingSeries {
  readonly entry: OpenEntry;
  readonly tally: OperationTally | undefined;
  readonly stopWaiting: () => void;
}

/** The entry of the series that a request continues, or else a new one. A series has one request at a time. */
export function seriesEntry(
  deps: PipelineDeps,
  page: QueryingPage,
  operation: AuditedOperation,
  pause: DurationMs,
): OpenEntry {
  const all = waiting.get(page) ?? new Map<string, WaitingSeries>();
  waiting.set(page, all);
  const key = JSON.stringify(operation);
  const earlier = all.get(key);
  earlier?.stopWaiting();
  const entry = earlier?.entry ?? openEntry(deps, operation);

  const wait = (ending: OperationEnding) => {
    const stopWaiting = () => {
      all.delete(key);
      cancel();
      page.closed.removeEventListener('abort', end);
    };
    const end = () => {
      stopWaiting();
      void entry.end(ending);
    };
    const cancel = deps.clock.after(pause, end);
    page.closed.addEventListener('abort', end);
    all.set(key, { entry, tally: ending.tally, stopWaiting });
  };

  return {
    refusal: entry.refusal,
    end: async (step) => {
      const ending = earlier?.tally ? { ...step, tally: sum(earlier.tally, step.tally ?? {}) } : step;
      if (step.goesOn === true && !all.has(key) && !page.closed.aborted) wait(ending);
      else await entry.end(ending);
    },
  };
}

function sum(a: OperationTally, b: OperationTally): OperationTally {
  const [first, ...others] = [...(a.sequences ?? []), ...(b.sequences ?? [])].sort(compare);
  return {
    messages: (a.messages ?? 0) + (b.messages ?? 0),
    ...(a.bytes !== undefined && { bytes: a.bytes + (b.bytes ?? 0) }),
    ...(first !== undefined && { sequences: [first, others.at(-1) ?? first] }),
  };
}
