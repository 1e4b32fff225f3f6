import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** Why the service does not let this browser in. */
export type AccessDenial = 'notSignedIn' | 'codeRejected' | 'signedOut';

const denial = createStore<AccessDenial | null>(() => null);
/** The code of the one-time address that opened this page, until the service has accepted or rejected it. */
let pendingCode: string | null = null;

export function useAccessDenial(): AccessDenial | null {
  return useStore(denial);
}

/** Removes a one-time code from the URL, so that it stays out of the history and copied links. Call before routing. */
export function watchForCode(): void {
  const take = (event?: Event) => {
    const code = /^#code=(.*)$/u.exec(location.hash)?.[1];
    if (code === undefined) return;
    // Hide the event from the router, which would look for a route with that name.
    event?.stopImmediatePropagation();
    pendingCode = code;
    history.replaceState(null, '', `${location.pathname}${location.search}`);
    if (event) void redeemCode().then(() => location.replace('#/'));
  };
  take();
  // Pasting an address into this tab changes only the fragment, which does not reload the document.
  addEventListener('popstate', take);
}

/** Exchanges the pending code, if there is one, for a cookie. */
export async function redeemCode(): Promise<void> {
  if (pendingCode === null) return;
  const response = await requestSession({ method: 'POST', body: pendingCode });
  if (response === null) return;
  pendingCode = null;
  denial.setState(response.ok ? null : 'codeRejected', true);
}

/** Call when the socket opens. */
export function noteAdmitted(): void {
  denial.setState(null, true);
}

/** Call when the socket fails to open. Browsers do not reveal whether it was refused. */
export async function checkAccess(): Promise<void> {
  const response = await requestSession({});
  if (response?.status === 401) denial.setState((known) => known ?? 'notSignedIn', true);
}

/** Revokes this browser's cookie, which closes all its pages. The service stays connected to the cluster. */
export async function signOutOfService(): Promise<void> {
  if ((await requestSession({ method: 'DELETE' }))?.ok === true) denial.setState('signedOut', true);
}

/** `null`: the service did not respond. */
function requestSession(init: RequestInit): Promise<Response | null> {
  // Under the page's own policy, `no-referrer`, some browsers send the origin "null".
  const options: RequestInit = { ...init, cache: 'no-store', referrerPolicy: 'same-origin' };
  return fetch('session', { ...options, signal: AbortSignal.timeout(10_000) }).catch(() => null);
}
