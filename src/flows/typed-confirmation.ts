import type { Command, Plan } from '../domain/actions/commands/command';
import { confirmationText } from './command-text';

/** What was typed to confirm. */
export interface TypedConfirmation {
  readonly target: string;
  readonly accounts: string;
}

export const nothingTyped: TypedConfirmation = { target: '', accounts: '' };

/** The command with what the typed words give up: the engine then holds it against what would really be lost. */
export function withAcceptedLoss(command: Command, plan: Plan, typed: TypedConfirmation): Command {
  if (command.kind !== 'serverRemove' || plan.effect.kind !== 'serverGoes') return command;
  const agreed = typed.target.trim() === confirmationText(plan);
  const accounts = namesIn(typed.accounts, plan.effect.unknownAccounts);
  return { ...command, givenUp: { streams: agreed ? plan.effect.lost.length : 0, accounts } };
}

/** Which of the names were typed, with spaces between them. They may have some themselves, so the longest come first. */
function namesIn(typed: string, names: readonly string[]): readonly string[] {
  let rest = spaced(typed);
  return names
    .toSorted((a, b) => b.length - a.length)
    .filter((name) => {
      const left = rest.replace(spaced(name), () => ' ');
      const isThere = left !== rest;
      rest = left;
      return isThere;
    });
}

const spaced = (text: string) => ` ${text.trim().replaceAll(/\s+/g, ' ')} `;
