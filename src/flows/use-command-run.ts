import { useState } from 'react';
import type { Command, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { useCommand, usePlan } from '#state/actions/use-command.ts';
import { saveBackupOf } from './backups/offered-backup.tsx';
import { nothingTyped, withAcceptedLoss, type TypedConfirmation } from './typed-confirmation.ts';

type CommandRunPhase =
  | { readonly kind: 'plan' }
  /** The pre-flight check runs, then the command is sent. */
  | { readonly kind: 'sending'; readonly isSent: boolean }
  | { readonly kind: 'done'; readonly answer: Result<Outcome, OpError> };

/** The state of one command, from plan to outcome. */
export interface CommandRunState {
  readonly command: Command;
  /** `null` until the first plan. May still belong to the previous choice. */
  readonly answer: Result<Plan, OpError> | null;
  readonly plan: Plan | null;
  readonly phase: CommandRunPhase;
  readonly typed: TypedConfirmation;
  readonly choose: (command: Command) => void;
  readonly type: (texts: TypedConfirmation) => void;
  readonly send: (agreed: Plan) => Promise<void>;
  /** Returns to the plan if nothing was sent. */
  readonly again: () => void;
}

/** Follows changes to `initial` until the command is sent. `onDone` receives the outcome. */
export function useCommandRun(
  initial: Command,
  onDone: (answer: Result<Outcome, OpError>) => void = () => undefined,
): CommandRunState {
  const { run } = useCommand();
  const [asked, setAsked] = useState(initial);
  const [command, setCommand] = useState(initial);
  const [phase, setPhase] = useState<CommandRunPhase>({ kind: 'plan' });
  const [typed, setTyped] = useState<TypedConfirmation>(nothingTyped);
  if (phase.kind === 'plan' && !deepEqual(asked, initial)) {
    setAsked(initial);
    setCommand(initial);
    setTyped(nothingTyped);
  }
  const answer = usePlan(command);
  const plan = answer?.ok === true ? answer.value : null;
  return {
    command,
    answer,
    plan,
    phase,
    typed,
    choose: (next) => {
      setCommand(next);
      setTyped(nothingTyped);
    },
    type: (texts) => {
      setTyped(texts);
      if (plan !== null) setCommand(withAcceptedLoss(command, plan, texts));
    },
    send: async (agreed) => {
      setPhase({ kind: 'sending', isSent: false });
      const result = await run(agreed, undefined, () => setPhase({ kind: 'sending', isSent: true }));
      saveBackupOf(result);
      setPhase({ kind: 'done', answer: result });
      onDone(result);
    },
    again: () => setPhase({ kind: 'plan' }),
  };
}
