import type { Incident } from '../domain/cluster/diagnosis/incident';
import type { TopicListing } from './row-store';
import { useSelected, whole } from './use-topic';

/** Unordered. They are only current while the cluster's `link` is live. */
export function useIncidents(): TopicListing<Incident> {
  return useSelected('incidents', {}, whole);
}
