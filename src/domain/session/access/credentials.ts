/** Sent to the server as it is, unlike a seed. */
export type SharedSecret =
  | { readonly kind: 'password'; readonly user: string; readonly password: string }
  | { readonly kind: 'token'; readonly token: string };

interface WithExtra {
  /** Sent as well. An auth callout decides by it when the JWT is only a sentinel. */
  readonly extra?: SharedSecret | undefined;
}

/** Held only by the engine; the page discards them once sent. */
export type Credentials =
  | { readonly kind: 'anonymous' }
  | { readonly kind: 'token'; readonly token: string }
  | ({ readonly kind: 'password'; readonly user: string; readonly password: string } & WithExtra)
  | ({ readonly kind: 'nkey'; readonly seed: string } & WithExtra)
  | ({ readonly kind: 'creds'; readonly text: string } & WithExtra)
  | ({ readonly kind: 'jwt'; readonly jwt: string } & WithExtra);

/** All that one connection sends. */
export function partsOf(credentials: Credentials): readonly Credentials[] {
  return 'extra' in credentials && credentials.extra ? [credentials, credentials.extra] : [credentials];
}

/** Reads what stands before the `@` of a URL. Without a colon, it is a token. */
export function urlSecret(userInfo: string): SharedSecret {
  const [user = '', ...rest] = userInfo.split(':').map((part) => part.replaceAll(/(%[\da-f]{2})+/gi, decoded));
  return rest.length === 0 ? { kind: 'token', token: user } : { kind: 'password', user, password: rest.join(':') };
}

/** Takes the user info out of one URL, which need not be valid. Empty if there is none. */
export function splitUserInfo(text: string): { readonly url: string; readonly userInfo: string } {
  const [, scheme = '', userInfo = '', rest = ''] = /^(\w+:\/\/)?(?:(.*)@)?(.*)$/s.exec(text.trim()) ?? [];
  return { url: scheme + rest, userInfo };
}

function decoded(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return escapes;
  }
}
