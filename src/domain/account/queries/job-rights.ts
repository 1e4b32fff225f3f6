import { may, type Rights } from '../../session/access/roles';
import type { Scope } from '../../session/access/scopes';
import type { JobRequest } from './client-queries';

const scopeOf: Readonly<Record<JobRequest['kind'], Scope>> = {
  keys: 'messages',
  download: 'messages',
  backup: 'messages',
  publishMany: 'publish',
  upload: 'publish',
  restore: 'stream-create',
};

/** Whether these rights allow a kind of job. Which account it is for is checked apart. */
export function mayStart(rights: Rights, kind: JobRequest['kind']): boolean {
  return may(rights, 'query:startJob') && (rights.scopes?.includes(scopeOf[kind]) ?? true);
}
