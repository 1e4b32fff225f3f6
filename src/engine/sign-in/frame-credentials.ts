import { requestOwnUser } from '#collect/access/own-user.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { userKeyOf } from '#domain/session/access/user-keys.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { ConnectOptions, Transport } from '#transport/transport.ts';
import { createUserKey, type UserKey } from '#transport/user-key.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { notAvailable } from '#engine/serving/op-server.ts';
import type { EngineSession } from '#engine/session/engine-session.ts';

/** The connections of one sign-in, and the newest credentials for them. */
interface SignIn {
  current: Credentials;
  readonly transports: Set<Transport>;
}

type Deps = Pick<EngineDeps, 'connectTransport' | 'clock'>;

/** A frame's NKey, and the renewal of what its host hands out. The seed never leaves this class and its connections. */
export class FrameCredentials {
  readonly #deps: Deps;
  /** `null` unless the page is a frame, and has asked for it. */
  #key: UserKey | null = null;
  /** By the credentials of the connect request, which stand for their renewals. They are dropped with the session. */
  readonly #signIns = new WeakMap<Credentials, SignIn>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  async publicKey(): Promise<string> {
    const created = this.#key ?? (await createUserKey());
    // Of two calls at once, the first one's key counts.
    return (this.#key ??= created).publicKey;
  }

  readonly connectTransport: Deps['connectTransport'] = async (options, clock, signal) => {
    if (this.#key === null) return this.#deps.connectTransport(options, clock, signal);
    const signIn = this.#signInOf(options.credentials);
    const { current } = signIn;
    const opened = await this.#deps.connectTransport({ ...options, credentials: this.#signed(current) }, clock, signal);
    if (!opened.ok) return opened;
    const transport = opened.value;
    signIn.transports.add(transport);
    transport.onState((state) => state === 'closed' && signIn.transports.delete(transport));
    if (signIn.current !== current) await transport.renew(this.#signed(signIn.current));
    return opened;
  };

  /** Moves all connections of the session's user to new credentials. If those are refused, nothing changes. */
  async renew(
    { request, status }: Pick<EngineSession, 'request' | 'status'>,
    credentials: Credentials,
    signal: AbortSignal,
  ): Promise<Result<null, OpError>> {
    if (this.#key === null) return notAvailable;
    // A JWT names its account, but only the servers know that of a token.
    if (credentials.kind === 'token') {
      const account = await this.#accountOf({ ...request, credentials }, signal);
      if (!account.ok) return account;
      const known = status.identity?.account ?? null;
      if (known !== null && account.value !== known) return err({ code: 'wrongAccount', account: null });
    }
    const signIn = this.#signInOf(request.credentials);
    for (const transport of signIn.transports) {
      const renewed = await transport.renew(this.#signed(credentials));
      if (!renewed.ok) return err({ code: 'connect', problem: renewed.error });
    }
    signIn.current = credentials;
    return ok(null);
  }

  #signInOf(credentials: Credentials): SignIn {
    const signIn = this.#signIns.get(credentials) ?? { current: credentials, transports: new Set() };
    this.#signIns.set(credentials, signIn);
    return signIn;
  }

  /** Adds the seed to a JWT that was issued for this key. */
  #signed(credentials: Credentials): Credentials {
    if (credentials.kind !== 'jwt' || userKeyOf(credentials.jwt) !== this.#key?.publicKey) return credentials;
    return { kind: 'creds', text: `${credentials.jwt}\n${this.#key.seed}` };
  }

  /** `null`: the servers do not say. */
  async #accountOf(options: ConnectOptions, signal: AbortSignal): Promise<Result<string | null, OpError>> {
    const opened = await this.#deps.connectTransport(options, this.#deps.clock, signal);
    if (!opened.ok) return err({ code: 'connect', problem: opened.error });
    const own = await requestOwnUser(opened.value, signal);
    opened.value.close();
    if (own.ok) return ok(own.value.user.account);
    const isSilent = own.error.code === 'timeout' || own.error.code === 'interrupted';
    return isSilent ? err({ code: 'connect', problem: { code: 'noReply', url: null, detail: null } }) : ok(null);
  }
}
