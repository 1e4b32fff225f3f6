import type { Combination, WorkloadReader } from './combinations.ts';

/** The server did it at some moment between these two, in Unix ms. */
export interface Span {
  readonly from: number;
  to: number;
}

export interface Published {
  readonly seq: number;
  readonly subject: string;
  readonly isRollup: boolean;
  readonly accepted: Span;
  /** The stream still had it then. */
  keptAt: number;
  removed?: Span;
}

export interface Received {
  readonly deliveries: [number, ...number[]];
  acked?: Span;
  givenUp?: Span;
}

export interface WorkerDiary {
  readonly reader: WorkloadReader;
  /** By stream sequence. */
  readonly received: Map<number, Received>;
  diedAt?: number;
}

/** What the publisher and the workers of one stream saw for themselves. */
export interface Diary {
  readonly combination: Combination;
  readonly published: Published[];
  readonly refusedAt: number[];
  readonly workers: readonly WorkerDiary[];
}

export function emptyDiary(combination: Combination): Diary {
  const workers = combination.readers.map((reader) => ({ reader, received: new Map<number, Received>() }));
  return { combination, published: [], refusedAt: [], workers };
}
