import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { DurationMs } from '../domain/base/time';
import { goneHeader } from '../domain/session/installation/served-clusters';

/**
 * Why the service does not let this browser in. `ended`: its sign-in expired, or it signed out in another tab.
 * `revoked`: the page is a wall, and an administrator has revoked it.
 */
export type AccessDenial = 'notSignedIn' | 'codeRejected' | 'signedOut' | 'ended' | 'revoked';

/** A frozen service accepts connections but never responds (ms). */
const responseTimeout: DurationMs = 10_000;

/** `null`: admitted, or unknown. The cookie is hidden from scripts, so only the service can tell. */
export const accessDenial = createStore<AccessDenial | null>(() => null);
/** The service has said that it has no cluster under this page's path. */
export const clusterGone = createStore(() => false);
/** The code of a one-time address, until the service has accepted or rejected it. */
let pendingCode: string | null = null;
let redeeming = Promise.resolve();
/** Counts the sockets that opened. */
let admissions = 0;

/** The id of the wall that this page is. Its requests name it, and are then judged by that wall's cookie alone. */
export function ownWall(): string | null {
  return location.pathname.endsWith('/wall.html') ? new URLSearchParams(location.search).get('wall') : null;
}

export function useAccessDenial(): AccessDenial | null {
  return useStore(accessDenial);
}

export function useIsClusterGone(): boolean {
  return useStore(clusterGone);
}

/** Signs in with the code of a one-time address. If the service does not respond, {@link redeemCode} tries again. */
export function signInWithCode(code: string): Promise<void> {
  pendingCode = code;
  return redeemCode();
}

/** Exchanges the pending code, if there is one, for a cookie. Calls take turns, because a code works only once. */
export function redeemCode(): Promise<void> {
  redeeming = redeeming.then(async () => {
    const code = pendingCode;
    const status = code === null ? null : await requestSession({ method: 'POST', body: code });
    // Some proxies respond with 404 while their service is down.
    if (status === null || status === 404) return;
    if (pendingCode === code) pendingCode = null;
    if (status !== 200) accessDenial.setState(status === 410 ? 'revoked' : 'codeRejected', true);
  });
  return redeeming;
}

/** Call when the socket opens. */
export function noteAdmitted(): void {
  admissions += 1;
  accessDenial.setState(null, true);
}

/** Call when the socket is lost, because browsers do not reveal why. Resolves with whether another one would open. */
export async function checkAccess(): Promise<boolean> {
  const before = admissions;
  const status = await requestSession({});
  if (status === 410) accessDenial.setState('revoked', true);
  // A refusal is out of date if a socket has opened since.
  if (status === 401 && admissions === before)
    accessDenial.setState((known) => known ?? (admissions > 0 ? 'ended' : 'notSignedIn'), true);
  return status === 200;
}

/**
 * Revokes this browser's cookie, which closes all its pages. The service stays connected to the cluster. Resolves with
 * whether the service confirmed it.
 */
export async function signOutOfService(): Promise<boolean> {
  const status = await requestSession({ method: 'DELETE' });
  const isSignedOut = status === 200 || status === 401;
  if (isSignedOut) accessDenial.setState('signedOut', true);
  return isSignedOut;
}

/** The HTTP status. `null`: the service did not respond, or failed. */
async function requestSession(init: RequestInit): Promise<number | null> {
  // Under the page's own policy, `no-referrer`, some browsers send the origin "null".
  const options: RequestInit = { ...init, cache: 'no-store', referrerPolicy: 'same-origin' };
  const wall = ownWall();
  const path = wall === null ? 'session' : `session?wall=${encodeURIComponent(wall)}`;
  const reply = await fetch(path, { ...options, signal: AbortSignal.timeout(responseTimeout) }).catch(() => null);
  clusterGone.setState(reply?.headers.has(goneHeader) ?? false, true);
  return reply === null || reply.status >= 500 ? null : reply.status;
}
