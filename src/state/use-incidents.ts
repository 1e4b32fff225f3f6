import type { Incident } from '../domain/cluster/diagnosis/incident';
import type { Loss } from '../domain/cluster/losses/loss';
import type { TopicListing } from './row-store';
import { useSelected, whole } from './use-topic';

/** Unordered. They are only current while the cluster's `link` is live. */
export function useIncidents(): TopicListing<Incident> {
  return useSelected('incidents', {}, whole);
}

export function useLosses(): TopicListing<Loss> {
  return useSelected('losses', {}, whole);
}
