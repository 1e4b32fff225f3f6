import type { ServerName } from '../../domain/base/ids';
import type { MetaGroup } from '../../domain/cluster/model/cluster-model';
import type { RovingFocus } from './use-roving-focus';

/** Servers chosen in a drawing. */
export interface DiagramSelection {
  readonly chosen: ReadonlySet<ServerName>;
  readonly onChoose: (servers: readonly ServerName[]) => void;
}

/** How a drawing is used, handed to each of its parts. */
export interface MetaDiagramContext {
  readonly asOf: MetaGroup['asOf'];
  /** `null`: members are links to their server. */
  readonly pick: DiagramSelection | null;
  readonly hrefOf: (server: ServerName) => string;
  readonly roving: RovingFocus;
}
