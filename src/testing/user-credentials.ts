import { encodeUser } from '@nats-io/jwt';
import { createAccount, createUser } from '@nats-io/nkeys';

/** A new user `ada` with a JWT, as `nsc` would create it. */
export async function newUser() {
  const [account, user] = [createAccount(), createUser()];
  const jwt = await encodeUser('ada', user, account);
  const seed = new TextDecoder().decode(user.getSeed());
  return { jwt, seed, account: account.getPublicKey(), file: credentialsFile(jwt, seed) };
}

export const credentialsFile = (jwt: string, seed: string) => `-----BEGIN NATS USER JWT-----
${jwt}
------END NATS USER JWT------

************************* IMPORTANT *************************
NKEY Seed printed below can be used to sign and prove identity.
NKEYs are sensitive and should be treated as secrets.

-----BEGIN USER NKEY SEED-----
${seed}
------END USER NKEY SEED------

*************************************************************
`;
