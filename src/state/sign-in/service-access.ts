import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { DurationMs } from '#domain/base/time.ts';
import { signInHeaders, type TypedProof } from '#domain/session/access/sign-in.ts';
import { goneHeader } from '#domain/session/installation/served-clusters.ts';
import { askService, ownWall, presentation, type ServiceRequest } from '#state/service/service-request.ts';
import { causeOf, noteSignInOffer } from './sign-in-offer.ts';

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
/** The service has said that it turns further pages away. */
const serviceFull = createStore(() => false);
/** The code of a one-time address, until the service has accepted or rejected it. */
let pendingCode: string | null = null;
let redeeming = Promise.resolve();
/** Counts the sockets that opened. */
let admissions = 0;

export function useAccessDenial(): AccessDenial | null {
  return useStore(accessDenial);
}

export function useIsClusterGone(): boolean {
  return useStore(clusterGone);
}

export function useIsServiceFull(): boolean {
  return useStore(serviceFull);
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
    const reply = code === null ? null : await requestSession({ method: 'POST', body: code });
    // Whatever a proxy says, the service has not judged the code.
    if (reply === null || !isFromService(reply)) return;
    const { status } = reply;
    if (pendingCode === code) pendingCode = null;
    noteSignInOffer(reply);
    if (status !== 200) accessDenial.setState(status === 410 ? 'revoked' : 'codeRejected', true);
  });
  return redeeming;
}

/** Why the form's input did not sign in. `seconds`: until the service accepts another attempt. */
export interface SignInFault {
  readonly kind: 'wrong' | 'tooMany' | 'unreadable' | 'refused' | 'noResponse';
  readonly seconds: number;
}

/** Resolves with `null` if the browser has its cookie now. */
export async function signInToService(proof: TypedProof): Promise<SignInFault | null> {
  const headers = { 'Content-Type': 'application/json' };
  const reply = await requestSession({ method: 'POST', headers, body: JSON.stringify(proof) });
  if (reply?.status === 200) return null;
  const kinds: Readonly<Record<number, SignInFault['kind']>> = {
    401: 'wrong',
    403: 'refused',
    413: 'wrong',
    429: 'tooMany',
    503: 'unreadable',
  };
  return { kind: kinds[reply?.status ?? 0] ?? 'noResponse', seconds: Number(reply?.headers.get('Retry-After') ?? 1) };
}

/** Call when the socket opens. */
export function noteAdmitted(): void {
  admissions += 1;
  accessDenial.setState(null, true);
}

/**
 * Call when the socket is lost, because browsers do not reveal why. Resolves with whether another one would open.
 * @param page of an open socket, whose admission this renews
 */
export async function checkAccess(page?: string): Promise<boolean> {
  const before = admissions;
  const reply = await requestSession(page === undefined ? {} : { query: { page } });
  if (reply === null) return false;
  const { status } = reply;
  if (status !== 200) noteSignInOffer(reply);
  // A wall cannot sign in to a proxy, so it keeps trying as it does for any other obstacle on the way.
  const isRefused =
    ownWall() === null ? status === 401 || causeOf(reply) !== null : status === 401 && isFromService(reply);
  if (status === 410) accessDenial.setState('revoked', true);
  // A refusal is out of date if a socket has opened since.
  if (isRefused && admissions === before)
    accessDenial.setState((known) => known ?? (admissions > 0 ? 'ended' : 'notSignedIn'), true);
  return status === 200;
}

/**
 * Revokes this browser's cookie, which closes all its pages. The service stays connected to the cluster. Resolves with
 * why the browser is still signed in, or with `null`.
 */
export async function signOutOfService(): Promise<'noResponse' | 'byProxy' | null> {
  const reply = await requestSession({ method: 'DELETE' });
  if (reply?.status !== 200 && reply?.status !== 401) return reply?.status === 409 ? 'byProxy' : 'noResponse';
  noteSignInOffer(reply);
  accessDenial.setState('signedOut', true);
  return null;
}

export function isFromService({ headers }: Response): boolean {
  return headers.has(signInHeaders.methods);
}

/** `null`: the service did not respond, or failed. */
export async function requestSession(request: ServiceRequest, shown = presentation()): Promise<Response | null> {
  const signal = AbortSignal.timeout(responseTimeout);
  const reply = await askService('session', { ...request, redirect: 'manual', signal }, shown).catch(() => null);
  clusterGone.setState(reply?.headers.has(goneHeader) ?? false, true);
  serviceFull.setState(reply?.headers.has(signInHeaders.full) ?? false, true);
  return reply === null || (reply.status >= 500 && causeOf(reply) === null) ? null : reply;
}
