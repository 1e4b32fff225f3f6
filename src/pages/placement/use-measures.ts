import { measures, streamMeasures, type Measure } from '#domain/cluster/placement/totals.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';

/** What this page can know of each server. */
export function useMeasures(): readonly Measure[] {
  return useTenant() === null ? measures : streamMeasures;
}
