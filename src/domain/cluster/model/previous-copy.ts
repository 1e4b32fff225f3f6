import { isRecord } from '#lib/is-record.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';

/** Labels the closed stream that a conversion leaves behind. Its value is the name of the stream that has taken over. */
export const replacedByKey = 'conclave.replaced-by';

/** `null`: the stream is not the previous copy of a converted stream, or a person has opened it again. */
export function replacedBy({ subjects, other }: ReportedStreamConfig): string | null {
  const name = isRecord(other['metadata']) ? other['metadata'][replacedByKey] : undefined;
  return typeof name === 'string' && isClosed(subjects) ? name : null;
}
