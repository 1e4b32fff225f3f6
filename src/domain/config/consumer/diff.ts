import { changesBetween, type ChangeMark, type FieldChange } from '#domain/config/schema/diff.ts';
import { consumerFields, isPush, type ConsumerConfig, type ConsumerField } from './fields.ts';

export type ConsumerChange = FieldChange<typeof consumerFields, ConsumerField>;

/** The changes in an edit, marked with whether they are allowed. */
export function consumerChanges(before: ConsumerConfig, after: ConsumerConfig): readonly ConsumerChange[] {
  return changesBetween(consumerFields, before, after, (field) => markOf(field, before, after));
}

function markOf(field: ConsumerField, before: ConsumerConfig, after: ConsumerConfig): ChangeMark {
  const { edit } = consumerFields[field];
  if (edit.kind === 'free') return { kind: 'free' };
  const moves = edit.why === 'whileUnbound' && isPush(before) === isPush(after);
  return moves ? { kind: 'free' } : { kind: 'cannotChange', why: edit.why };
}
