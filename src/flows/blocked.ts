import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { accountOf } from '#domain/actions/commands/account-of.ts';
import type { CommandKind, Plan } from '#domain/actions/commands/command.ts';
import { isBackupObstacle, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { isCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';

/** Their plan is the review of a form, which is needed to correct it. */
const reviews: readonly CommandKind[] = [
  'streamCreate',
  'streamRestore',
  'streamUpdate',
  'consumerCreate',
  'consumerUpdate',
];

/** The action is possible, but not for Conclave: its plan is what a user needs to run it with the CLI. */
export function lacksAccess(reason: RefusalReason): boolean {
  return reason === 'noAccess' || reason === 'accountNotLive' || reason === 'notPermitted';
}

/** Whether a sign-in to the account may help. */
export function isAccessFailure(failure: AccountQueryError | OpError): boolean {
  return 'kind' in failure && ['noAccess', 'needsConnection', 'notLive', 'denied'].includes(failure.kind);
}

/** Whether an action on a stream or consumer cannot happen now, so that its plan must promise nothing. */
export function isBlocked({ permit, command }: Plan): boolean {
  if (permit.kind === 'allowed' || lacksAccess(permit.reason) || isBackupObstacle(permit.reason)) return false;
  return accountOf(command) !== null && (!reviews.includes(command.kind) || isCopyRisk(permit.reason));
}
