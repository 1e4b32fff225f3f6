import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { FailureAdvisory } from '#domain/cluster/diagnosis/rule-input.ts';

/** A consumer's advisories that were received at `from` or later. They reach only its own account. */
export type AdvisoriesOf = (consumer: ConsumerModel, from: number) => readonly FailureAdvisory[];

export function byConsumer(advisories: readonly FailureAdvisory[]): AdvisoriesOf {
  const index = Map.groupBy(advisories, ({ consumer }) => consumer);
  return ({ key, created }, from) =>
    index.get(key)?.filter(({ at, time }) => at >= from && (time ?? Infinity) >= (created ?? 0)) ?? [];
}

/** The server has terminated an outstanding message, because the stream no longer has it. */
export function isRemoval({ why }: Pick<FailureAdvisory, 'why'>): boolean {
  return why === 'Unacknowledged message was deleted' || why === 'Message deleted by stream limits';
}
