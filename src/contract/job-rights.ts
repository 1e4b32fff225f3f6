import type { JobRequest } from '#domain/account/client-queries.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import type { Scope } from '#domain/session/access/scopes.ts';
import { allows, ofAccount } from './access.ts';

/** For the jobs that are runs, and that may have a file. */
export const transferAccess = ofAccount('operator', 'messages', 'publish', 'stream-create');
export const jobAccess = ofAccount('operator', ...transferAccess.scopes, 'subscribe');

const scopeOf: Readonly<Record<JobRequest['kind'], Scope>> = {
  keys: 'messages',
  watch: 'subscribe',
  download: 'messages',
  backup: 'messages',
  publishMany: 'publish',
  upload: 'publish',
  restore: 'stream-create',
};

/** Whether these rights allow a kind of job. Which account it is for is checked apart. */
export function mayStart(rights: Rights, kind: JobRequest['kind']): boolean {
  return allows(jobAccess, rights) && (rights.scopes?.includes(scopeOf[kind]) ?? true);
}

export function mayBackUp(rights: Rights): boolean {
  return mayStart(rights, 'backup');
}
