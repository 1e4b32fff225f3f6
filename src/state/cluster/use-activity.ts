import type { AdvisoryCoverage } from '../../domain/actions/audit/advisory-coverage';
import { useRows } from '../engine/use-topic';

const toUnknown = ({ account }: AdvisoryCoverage): AdvisoryCoverage => ({ account, state: 'unknown' });

/** Whether each account's advisories arrive. The engine checks that while this is mounted. */
export function useAdvisoryCoverage(): readonly AdvisoryCoverage[] {
  return useRows('advisoryCoverage', {}, toUnknown).rows;
}
