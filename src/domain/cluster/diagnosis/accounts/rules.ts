import { needing, slowly, type ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { accountLimits } from './account-limits.ts';
import { accountStorage } from './account-storage.ts';
import { accountJwtExpiry, userJwtExpiry } from './jwt-expiry.ts';
import { operatorJwtExpiry } from './operator-expiry.ts';
import { clientPortProbed, signIns } from './sign-ins.ts';

/** The limits of accounts, and whether their users can sign in. */
export function accountRules(): readonly ScheduledRule[] {
  return [
    ...[accountStorage(), accountLimits()].map(slowly),
    ...needing('monitoring', [operatorJwtExpiry(), accountJwtExpiry(), userJwtExpiry()].map(slowly)),
    ...needing('system', [slowly(signIns()), slowly(clientPortProbed)]),
  ];
}
