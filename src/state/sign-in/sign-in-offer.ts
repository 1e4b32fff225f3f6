import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import {
  refusalReasons,
  signInHeaders,
  signInMethods,
  type SignInRefusal,
  type SignInMethod,
} from '#domain/session/access/sign-in.ts';

/** `proxyEnded`: a proxy in front of the service wants the person to sign in again. */
export type DenialCause = SignInRefusal | 'proxyEnded';

/** How a browser that is not let in can sign in, and what more is known about why it has to. */
export interface SignInOffer {
  readonly methods: readonly SignInMethod[];
  readonly cause: DenialCause | null;
  /** The person without a role. */
  readonly name: string;
  /** The other clusters, in which they have one. */
  readonly clusters: readonly (readonly [id: string, label: string])[];
  /** The browser is let in again by itself once the cause is gone, unless it signs out. */
  readonly isSuspended: boolean;
}

const signInOffer = createStore<SignInOffer>(() => ({
  methods: [],
  cause: null,
  name: '',
  clusters: [],
  isSuspended: false,
}));

export function useSignInOffer(): SignInOffer {
  return useStore(signInOffer);
}

/** Call with each response of `session`. */
export function noteSignInOffer(reply: Response): void {
  const listed = reply.headers.get(signInHeaders.methods)?.split(' ');
  const cause = causeOf(reply);
  // Such as a proxy's error while the service is down.
  if (listed === undefined && cause === null) return;
  signInOffer.setState(({ methods }) => ({
    methods: listed === undefined ? methods : signInMethods.filter((method) => listed.includes(method)),
    cause,
    isSuspended: reply.headers.has(signInHeaders.suspended),
    name: decodeURIComponent(reply.headers.get(signInHeaders.name) ?? ''),
    clusters: [...new URLSearchParams(reply.headers.get(signInHeaders.clusters) ?? '')],
  }));
}

export function causeOf({ type, status, headers }: Response): DenialCause | null {
  if (headers.has(signInHeaders.methods))
    return refusalReasons.find((reason) => reason === headers.get(signInHeaders.reason)) ?? null;
  return type === 'opaqueredirect' || status === 401 || status === 403 ? 'proxyEnded' : null;
}
