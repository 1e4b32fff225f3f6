import { TestRunner } from 'vitest';
import type { Line } from '../../scripts/nats-server/lines.mjs';
import type { CommandKind, Outcome } from '../domain/actions/commands/command';

/** What an action came to on real servers: `docs/actions.md` is made of these, by `npm run docs:actions`. */
interface Proof {
  readonly line: Line;
  readonly kind: CommandKind;
  /** An outcome in a few words, or why the plan was refused. */
  readonly result: string;
}

declare module 'vitest' {
  interface TaskMeta {
    proofs?: Proof[];
  }
}

/** Writes into the report of the running test what an action came to. */
export function prove(line: Line, kind: CommandKind, result: string): void {
  const test = TestRunner.getCurrentTest();
  if (test) (test.meta.proofs ??= []).push({ line, kind, result });
}

export function summarizeOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'verified':
      return `verified (${outcome.result.kind})`;
    case 'notVerified':
      return `not verified (${outcome.reason})`;
    case 'failed':
      return outcome.code === null ? 'failed' : `failed (${String(outcome.code)})`;
    case 'aborted':
      return `aborted (${outcome.reason})`;
  }
}
