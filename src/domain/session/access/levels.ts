import type { UserRights } from './rights.ts';

/** How much of a cluster Conclave can see, from least to most. */
const accessLevels = ['account', 'monitoring', 'system'] as const;
export type AccessLevel = (typeof accessLevels)[number];

/** An observer imports what a system user sees. */
export function levelOf({ role }: Pick<UserRights, 'role'>): AccessLevel {
  if (role === 'tenant') return 'account';
  return role === 'monitor' ? 'monitoring' : 'system';
}

export function reaches(level: AccessLevel, needed: AccessLevel): boolean {
  return accessLevels.indexOf(level) >= accessLevels.indexOf(needed);
}
