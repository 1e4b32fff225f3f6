import type { AccountId } from '#domain/base/ids.ts';
import type { Scope } from './scopes.ts';

/** The roles that the service gives to people, each with all rights of the one before it. */
export const roles = ['viewer', 'operator', 'administrator'] as const;
export type Role = (typeof roles)[number];

/** A role, and what narrows it. */
export interface Rights {
  /** A wall monitor has a role of its own, with fewer rights than a viewer. */
  readonly role: Role | 'wall';
  /** Set for a tenant, who learns nothing of other accounts. */
  readonly account?: AccountId;
  /** Omitted: all that the role allows. */
  readonly scopes?: readonly Scope[];
}

/** Who uses the service. */
export interface Person extends Rights {
  readonly name: string;
}
