import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { literal } from '#text/literal.ts';
import { confirmationText } from './command-text.ts';

/** The text that the user typed to confirm. */
export interface TypedConfirmation {
  readonly target: string;
  readonly accounts: string;
  /** The box for sending without the audit stream is ticked. */
  readonly isEmergency?: boolean;
}

export const nothingTyped: TypedConfirmation = { target: '', accounts: '' };

/** Whether a name was typed or pasted, as it is stored or as it is shown. */
export function isTypedAs(typed: string, name: string): boolean {
  if (typed === name || typed.trim() === name) return true;
  return typed !== '' && spaced(typed.normalize()) === spaced(literal(name).normalize());
}

/** Adds the loss that the user accepted by typing. The engine compares it with what would actually be lost. */
export function withAcceptedLoss(command: Command, plan: Plan, typed: TypedConfirmation): Command {
  if (command.kind !== 'serverRemove' || plan.effect.kind !== 'serverGoes') return command;
  const wanted = confirmationText(plan);
  const agreed = wanted !== null && isTypedAs(typed.target, wanted);
  const accounts = namesIn(typed.accounts, plan.effect.unknownAccounts);
  return { ...command, givenUp: { streams: agreed ? plan.effect.lost.length : 0, accounts } };
}

/**
 * Returns the names that occur, as they are shown, in the space-separated input. Names may contain spaces, so the
 * longest are matched first.
 */
function namesIn(typed: string, names: readonly string[]): readonly string[] {
  let rest = spaced(typed);
  return names
    .toSorted((a, b) => b.length - a.length)
    .filter((name) => {
      const left = rest.replace(spaced(literal(name)), ' ');
      const isThere = left !== rest;
      rest = left;
      return isThere;
    });
}

const spaced = (text: string) => ` ${text.trim().replaceAll(/\s+/g, ' ')} `;
