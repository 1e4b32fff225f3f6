/** What a service can offer besides its one-time addresses. */
export const signInMethods = ['password', 'token', 'proxy', 'oidc'] as const;
export type SignInMethod = (typeof signInMethods)[number];

/**
 * Why the service refuses a person, where the status alone does not say.
 * - `withdrawn`: the password or token that the browser signed in with was changed or removed.
 * - `unreadable`: the file that decides about this person is missing or has an error.
 * - `noRole`: the person is known, and has no role in this cluster.
 * - `badIdentity`: the proxy's header is repeated or holds no name.
 * - `providerDown`: the identity provider cannot be asked.
 * - `providerRefused`: the latest sign-in there has failed.
 * - `providerEnded`: it no longer confirms the sign-in.
 */
export const refusalReasons = [
  'withdrawn',
  'unreadable',
  'noRole',
  'badIdentity',
  'providerDown',
  'providerRefused',
  'providerEnded',
] as const;
export type SignInRefusal = (typeof refusalReasons)[number];

/** In the responses of `session`. One without `methods` comes from a proxy, not from the service. */
export const signInHeaders = {
  /** The {@link SignInMethod}s after `address`, separated by spaces. */
  methods: 'Conclave-Sign-In',
  reason: 'Conclave-Reason',
  /** Of the person without a role, percent-encoded. */
  name: 'Conclave-Name',
  /** The clusters in which they have one, as a query of `id=label`. */
  clusters: 'Conclave-Clusters',
  /** Present if the browser is refused, but has a session that it can end. */
  suspended: 'Conclave-Suspended',
  /** Of who is signed in. It changes with their name, role, account or scopes. */
  holder: 'Conclave-Holder',
  /** Present if the service has no room for another page of this person. */
  full: 'Conclave-Full',
} as const;

/**
 * Browsers send a cookie to every port of its host, but keep storage for one origin. A page that sends a key from its
 * storage in this header gets cookies that only this key opens.
 */
export const browserKeyHeader = 'conclave-browser-key';
/** A socket can have no header, so it offers this subprotocol, and as a second one the same with a dot and the key. */
export const browserKeyProtocol = 'conclave-browser';

/** Of the service. A browser starts with `return`, the page to come back to, and optionally `afresh`. */
export const oidcPaths = { start: '/oidc/start', callback: '/oidc/callback' } as const;

/** What is typed into the sign-in form. */
export type TypedProof =
  | { readonly kind: 'password'; readonly name: string; readonly password: string }
  | { readonly kind: 'token'; readonly token: string };
