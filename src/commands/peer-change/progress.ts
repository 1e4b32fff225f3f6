import type { Outcome } from '#domain/actions/commands/command.ts';

export const stillRunning: Outcome = { kind: 'notVerified', reason: 'running' };

export function isRunning(outcome: Outcome): boolean {
  return outcome.kind === 'notVerified' && outcome.reason === 'running';
}

/** How the work on a change of peers, which can outlast whoever asked for it, keeps in touch with them. */
export interface ChangeProgress {
  /** Tells the outcome so far. */
  readonly tell: (outcome: Outcome) => void;
  /** The change is no longer wanted. What was sent is still followed, and temporary settings are still set back. */
  readonly isCalledOff: () => boolean;
  /** Nothing more may be read or sent. */
  readonly signal: AbortSignal;
}
