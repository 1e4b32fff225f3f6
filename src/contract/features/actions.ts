import type { Outcome, Plan } from '../../domain/actions/commands/command';
import { command, confirmedPlan } from '../arguments/command-reader';
import { actionAccess } from '../command-rights';
import { operation, typed } from '../declare';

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
