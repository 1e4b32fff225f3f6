import type { StreamKey } from '#domain/base/ids.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import { isSent, type SentAttempt, type SkipReason, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** What the steps of one run share. */
export interface RunContext {
  readonly deps: PipelineDeps;
  readonly ledger: FailureLedger;
  readonly run: string;
  /** Aborted when the session ends. */
  readonly signal: AbortSignal;
  /** Resolves when the ledger would survive a crash as it is now, or with why it would not. */
  readonly save: () => Promise<ResendError | null>;
  readonly count: (what: 'sent' | 'removed', stream: StreamKey) => void;
}

/** Gives a message that is on its way, or was, another outcome. */
export function note({ ledger }: RunContext, message: TrackedMessage, outcome: SentAttempt['outcome']): void {
  const { attempt } = message;
  if (isSent(attempt))
    ledger.change(message, { attempt: { ...attempt, outcome }, ...(outcome === 'failed' && failed) });
}

const failed = { hasFailedAgain: true } as const;

/** Notes that a message has certainly not been sent: either for now, or for this reason. */
export function noteUnsent({ ledger, run }: RunContext, message: TrackedMessage, outcome: 'queued' | SkipReason): void {
  ledger.change(message, { attempt: { run, outcome } });
}
