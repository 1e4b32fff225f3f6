import type { ClusterOptions } from '#scripts/cluster/cluster.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Operator } from './operator.ts';
import type { Stage } from './stage.ts';

/** One way through one guide, from a healthy stream `S` through its failure to a healthy cluster. */
export interface Rehearsal {
  readonly guide: string;
  readonly path: string;
  readonly lines: readonly Line[];
  /** Default: `n1` to `n3`. */
  readonly cluster?: (line: Line) => Partial<ClusterOptions>;
  /** Of `S`, before and after. Default: 3. */
  readonly replicas?: number;
  /** Creates `S` with its messages, and does what happens before Conclave is opened. Default: {@link fill}. */
  readonly prepare?: (stage: Stage) => Promise<void>;
  /** Causes the failure and follows the guide. */
  readonly play: (stage: Stage, operator: Operator) => Promise<void>;
  /** How many messages this path gives up. Default: none. */
  readonly loses?: number;
  /** Further proof, after the recovery. */
  readonly confirm?: (stage: Stage) => Promise<void>;
}

export const bothLines: readonly Line[] = ['2.15', '2.10'];
export const messages = 200;

export async function fill(stage: Stage, replicas = 3, tag: string | null = null, config: object = {}): Promise<void> {
  await stage.lab.create('S', replicas, tag, config);
  await stage.publish(messages);
  await stage.count(replicas);
}

export const each = (names: readonly string[], act: (name: string) => Promise<void>) => Promise.all(names.map(act));

/** Servers that are killed together may be missed one after the other. */
export const hasLost =
  (count: number) =>
  ({ values }: Finding) =>
    [values['servers'], values['peerIds'] ?? []].flat().length === count;
