import type { ServerName } from '#domain/base/ids.ts';
import type { PlacementSearch, SetSearch } from './placement-search.ts';
import type { Placement } from './use-placement.ts';

/** Props shared by all placement views. */
export interface ViewProps {
  readonly placement: Placement;
  readonly values: PlacementSearch;
  readonly set: SetSearch;
  readonly chosen: ReadonlySet<ServerName>;
  readonly choose: (servers: readonly ServerName[]) => void;
}
