import type { AdvisoryCoverage } from '../../domain/actions/audit/advisory-coverage';
import type { FailedMessage } from '../../domain/actions/audit/failed-message';
import type { StreamKey } from '../../domain/base/ids';
import type { TopicListing } from '../engine/row-store';
import { eachOf, useSelected, useStaleIfEngineLost, whole } from '../engine/use-topic';

const toUnknown = eachOf(({ account }: AdvisoryCoverage): AdvisoryCoverage => ({ account, state: 'unknown' }));

/** Whether each account's advisories arrive. The engine checks that while this is mounted. */
export function useAdvisoryCoverage(): readonly AdvisoryCoverage[] {
  return useStaleIfEngineLost(useSelected('advisoryCoverage', {}, whole), toUnknown).rows;
}

/** The failed messages of a stream's consumers, unordered. */
export function useFailedMessages(stream: StreamKey): TopicListing<FailedMessage> {
  return useSelected('failedMessages', { stream }, whole);
}
