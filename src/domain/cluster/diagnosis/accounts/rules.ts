import { slowly, type ScheduledRule } from '../finding-rule';
import { accountLimits } from './account-limits';
import { accountStorage } from './account-storage';
import { accountJwtExpiry, userJwtExpiry } from './jwt-expiry';
import { signIns } from './sign-ins';

/** The limits of accounts, and whether their users can sign in. */
export function accountRules(): readonly ScheduledRule[] {
  return [accountStorage(), accountLimits(), accountJwtExpiry(), userJwtExpiry(), signIns()].map(slowly);
}
