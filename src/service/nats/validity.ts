import type { Credentials } from '../../domain/session/access/credentials';
import { userClaims, userKeys, type UserClaims } from '../../domain/session/access/user-keys';

/** `null` unless the credentials have a JWT. */
export function claimsOf(credentials: Credentials): UserClaims | null {
  if (credentials.kind === 'jwt') return userClaims(credentials.jwt);
  return credentials.kind === 'creds' ? userClaims(userKeys(credentials.text).jwt ?? '') : null;
}

/** Such as `2026-03-01 14:05:00 UTC`. The time may come from a file, and so be any number. */
export function utcTime(unixSeconds: number): string {
  const date = new Date(unixSeconds * 1000);
  return Number.isNaN(date.getTime()) ? 'an invalid date' : date.toISOString().replace(/T(.{8}).*/, ' $1 UTC');
}
