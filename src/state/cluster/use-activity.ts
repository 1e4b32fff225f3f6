import type { AdvisoryCoverage } from '../../domain/actions/audit/advisory-coverage';
import type { FailedMessage } from '../../domain/actions/audit/failed-message';
import type { StreamKey } from '../../domain/base/ids';
import type { TopicListing } from '../engine/row-store';
import { useRows } from '../engine/use-topic';

const toUnknown = ({ account }: AdvisoryCoverage): AdvisoryCoverage => ({ account, state: 'unknown' });

/** Whether each account's advisories arrive. The engine checks that while this is mounted. */
export function useAdvisoryCoverage(): readonly AdvisoryCoverage[] {
  return useRows('advisoryCoverage', {}, toUnknown).rows;
}

/** The failed messages of a stream's consumers, unordered. */
export function useFailedMessages(stream: StreamKey): TopicListing<FailedMessage> {
  return useRows('failedMessages', { stream });
}
