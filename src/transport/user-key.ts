export interface UserKey {
  readonly publicKey: string;
  readonly seed: string;
}

/** The client library does not declare the types of its NKeys. */
interface NKeys {
  readonly nkeys: { createUser(): { getPublicKey(): string; getSeed(): Uint8Array } };
}

/** A new NKey for a user. */
export async function createUserKey(): Promise<UserKey> {
  const library: NKeys = await import('./nats-library.ts');
  const pair = library.nkeys.createUser();
  return { publicKey: pair.getPublicKey(), seed: new TextDecoder().decode(pair.getSeed()) };
}
