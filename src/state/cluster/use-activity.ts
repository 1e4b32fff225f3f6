import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import { useRows } from '#state/engine/use-topic.ts';

const toUnknown = ({ account }: AdvisoryCoverage): AdvisoryCoverage => ({ account, state: 'unknown' });

/** Whether each account's advisories arrive. The engine checks that while this is mounted. */
export function useAdvisoryCoverage(): readonly AdvisoryCoverage[] {
  return useRows('advisoryCoverage', {}, toUnknown).rows;
}
