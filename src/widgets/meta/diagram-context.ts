import type { ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import type { RovingFocus } from './use-roving-focus.ts';

/** The servers selected in a diagram. */
export interface DiagramSelection {
  readonly chosen: ReadonlySet<ServerName>;
  readonly onChoose: (servers: readonly ServerName[]) => void;
}

/** Interaction state shared by all parts of a diagram. */
export interface MetaDiagramContext {
  readonly asOf: MetaGroup['asOf'];
  /** What is said of the leader, such as how long it has led. */
  readonly leads: ReactNode;
  readonly pick: DiagramSelection;
  readonly hrefOf: (server: ServerName) => string;
  readonly roving: RovingFocus;
}
