import type { UserPermissions } from '#domain/replies/servers.ts';

/** What is known of a user's permissions. 2.9 reports none, so the role is unknown there. */
export interface UserRights {
  /**
   * `system`: a user of the system account. `observer`: a user of another account, which gets its data through imports.
   * `tenant`: a user who sees only its own account. `monitor`: no user; the servers' monitoring ports are read.
   */
  readonly role: 'system' | 'observer' | 'tenant' | 'monitor' | 'unknown';
  /** From `$SYS.REQ.USER.INFO` (2.10+). `null`: no restrictions were reported. */
  readonly permissions: UserPermissions | null;
}

/** Read-only request subjects, as written in permissions. Anything else may change state. */
const readOnlySubjects = new RegExp(
  [
    String.raw`^\$SYS\.REQ\.USER\.INFO$`,
    String.raw`^\$SYS\.REQ\.SERVER\.PING$`,
    String.raw`^\$SYS\.REQ\.SERVER\.[^.]+\.(VARZ|JSZ|STATSZ|HEALTHZ|ROUTEZ|GATEWAYZ|LEAFZ|RAFTZ|IPQUEUESZ|ACCOUNTZ|IDZ|CONNZ|SUBSZ|EXPVARZ)$`,
    String.raw`^\$SYS\.REQ\.ACCOUNT\.[^.]+\.(JSZ|INFO|STATZ|CONNS|CONNZ|SUBSZ|LEAFZ)$`,
    String.raw`^(.+\.)?\$JS\.([^.]+\.)?API\.(INFO|(STREAM|CONSUMER)\.(INFO|NAMES|LIST)(\..+)?|STREAM\.MSG\.GET\..+|DIRECT\.GET\..+)$`,
  ].join('|'),
);

/** True if the user certainly cannot change anything. Deny rules are ignored: they rarely cover everything. */
export function isReadOnlyUser({ role, permissions }: UserRights): boolean {
  if (role === 'observer') return true;
  const allowed = permissions?.publish.allow ?? null;
  return allowed !== null && allowed.every((pattern) => readOnlySubjects.test(pattern));
}

/** Whether the reported permissions allow publishing to this subject. */
export function mayPublish(permissions: UserPermissions | null, subject: readonly string[]): boolean {
  if (permissions === null) return true;
  const { allow, deny } = permissions.publish;
  return (
    (allow === null || allow.some((one) => patternMatches(one, subject))) &&
    !deny.some((one) => patternMatches(one, subject))
  );
}

/** Whether a permission pattern, which may contain wildcards, matches the subject. */
export function patternMatches(pattern: string, subject: readonly string[]): boolean {
  const parts = pattern.split('.');
  const tail = parts.at(-1) === '>';
  if (tail ? subject.length < parts.length : subject.length !== parts.length) return false;
  return parts.every((part, index) => part === '*' || (tail && index === parts.length - 1) || part === subject[index]);
}
