import type { Count } from '#domain/base/count.ts';
import { isSubset, subjectsOverlap } from '#domain/base/subjects.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

const ofConsumers = '$JS.EVENT.ADVISORY.CONSUMER';
const ofFailures = [`${ofConsumers}.MAX_DELIVERIES.>`, `${ofConsumers}.MSG_TERMINATED.>`];

/** How far Conclave has come in a stream in which an application keeps advisories. */
export interface AdvisoryCursor {
  readonly created: ServerMs | null;
  readonly next: Count;
  /** All advisories that the stream had stored by then are in the ledger. `null`: not at any time yet. */
  readonly completeAt: LocalMs | null;
}

export function keepsAdvisories({ config }: StreamModel): boolean {
  const isAdvisory = (subject: string) => subject.startsWith('$JS.EVENT.');
  const takesFailures = (subject: string) => ofFailures.some((one) => subjectsOverlap(one, subject));
  return config?.subjects.some((subject) => isAdvisory(subject) && takesFailures(subject)) === true;
}

/** Empty if the stream holds little else, because reading with a filter is slower. */
export function advisoryFilterOf({ config }: StreamModel): string {
  const filter = `${ofConsumers}.>`;
  return config?.subjects.every((subject) => isSubset(subject, filter)) === true ? '' : filter;
}
