import type { Person } from '../../domain/session/access/roles';

/** Why a request is not served. */
export interface HttpRefusal {
  readonly status: number;
  readonly text: string;
}

/** Who sent a request. */
export interface Admission {
  readonly person: Person;
  /** The same for all pages that end together, such as those of one browser. Secret. */
  readonly session: string;
  /** Whether the session still exists, with the same role. */
  readonly isStillValid: () => Promise<boolean>;
}
