import type { StreamingSource } from '#collect/streaming/streaming-source.ts';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { MoveChoices, MovePlan, MoveRefusal, MoveError } from '#domain/streaming/move/move.ts';
import type { Result } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** What it takes to be a client of NATS Streaming. */
export interface SourceContext {
  readonly deps: PipelineDeps;
  readonly source: StreamingSource;
  readonly clusterId: string;
  readonly signal: AbortSignal;
}

/** What every part of one move works with. */
export interface MoveContext extends SourceContext {
  readonly choices: MoveChoices;
  /** Plans, runs, verifies and audits an action. */
  readonly act: (command: Command) => Promise<Outcome>;
  /** Tells an interrupted connection of ours under an application's client id from that application's. */
  readonly ownInboxes: Set<string>;
  /** Reads both sides again. */
  readonly replan: () => Promise<Result<MovePlan, MoveRefusal>>;
}

export type Attempt<Value = null> = Promise<Result<Value, MoveError>>;

export const sourceSilent: MoveError = { kind: 'sourceSilent', detail: null };
export const twoActive: MoveError = { kind: 'twoActive' };
export const targetSilent: MoveError = { kind: 'targetSilent' };

/** Channels at a time. More gain nothing, since a server delivers to all subscriptions over one connection. */
const maxParallel = 3;

export async function inParallel<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const queue = items.values();
  const worker = async () => {
    for (const item of queue) await work(item);
  };
  await Promise.all(Array.from({ length: maxParallel }, worker));
}
