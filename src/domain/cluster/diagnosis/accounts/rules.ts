import { needing, slowly, type ScheduledRule } from '../finding-rule';
import { accountLimits } from './account-limits';
import { accountStorage } from './account-storage';
import { accountJwtExpiry, userJwtExpiry } from './jwt-expiry';
import { operatorJwtExpiry } from './operator-expiry';
import { clientPortProbed, signIns } from './sign-ins';

/** The limits of accounts, and whether their users can sign in. */
export function accountRules(): readonly ScheduledRule[] {
  return [
    ...[accountStorage(), accountLimits()].map(slowly),
    ...needing('monitoring', [operatorJwtExpiry(), accountJwtExpiry(), userJwtExpiry()].map(slowly)),
    ...needing('system', [slowly(signIns()), slowly(clientPortProbed)]),
  ];
}
