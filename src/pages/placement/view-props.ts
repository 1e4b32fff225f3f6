import type { ServerName } from '../../domain/base/ids';
import type { PlacementSearch, SetSearch } from './placement-search';
import type { Placement } from './use-placement';

/** Props shared by all placement views. */
export interface ViewProps {
  readonly placement: Placement;
  readonly values: PlacementSearch;
  readonly set: SetSearch;
  readonly chosen: ReadonlySet<ServerName>;
  readonly choose: (servers: readonly ServerName[]) => void;
}
