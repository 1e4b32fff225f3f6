import { measures, streamMeasures, type Measure } from '../../domain/cluster/placement/totals';
import { useTenant } from '../../state/sign-in/use-tenant';

/** What this page can know of each server. */
export function useMeasures(): readonly Measure[] {
  return useTenant() === null ? measures : streamMeasures;
}
