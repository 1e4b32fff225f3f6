import { TestRunner } from 'vitest';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { CommandKind, Outcome } from '#domain/actions/commands/command.ts';

/** An action's outcome on real servers. `npm run docs:actions` generates `docs/internals/outcomes.md` from these. */
interface Proof {
  readonly line: Line;
  readonly kind: CommandKind;
  /** A short summary of the outcome, or the reason the plan was refused. */
  readonly result: string;
}

declare module 'vitest' {
  interface TaskMeta {
    proofs?: Proof[];
  }
}

/** Records an action's outcome in the running test's report. */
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
