import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { command, confirmedPlan } from '#contract/arguments/command-reader.ts';
import { actionAccess } from '#contract/command-rights.ts';
import { operation, typed } from '#contract/declare.ts';

export const actionsContract = {
  planCommand: operation({ access: actionAccess, args: command, value: typed<Plan>(), audit: 'readsOnly' }),
  runCommand: operation({
    access: actionAccess,
    args: confirmedPlan,
    value: typed<Outcome>(),
    audit: 'actions',
    tenant: { rate: 'changes' },
  }),
};
