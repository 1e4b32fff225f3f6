import type { DurationMs } from '#domain/base/time.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import { frameInbox } from '#domain/session/access/frame-key.ts';
import { userClaims, userKeyOf, userKeys } from '#domain/session/access/user-keys.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { installationSettings } from '#state/installation.ts';
import type { FrameToken, TokenRefusal, TokenSignIn } from './token-sign-in.ts';

/** This browser's clock may be ahead, so the servers judge a JWT that seems to have expired less long ago (ms). */
const clockTolerance: DurationMs = 24 * 3_600_000;

interface ReadToken {
  readonly credentials: Credentials;
  /** Equal for all tokens of one person. */
  readonly holder: string;
}

/** Signs a frame's own engine in to the NATS servers, with its host's tokens. */
export class NatsTokenSignIn implements TokenSignIn {
  readonly client: EngineClient;
  readonly #urls: readonly string[];
  readonly #listeners = new Set<(why: TokenRefusal) => void>();
  /** Of the session's tokens. `null`: signed out. */
  #holder: string | null = null;
  /** Aborted when the session ends, together with the tokens that are still being taken. */
  #session = new AbortController();
  #queue: Promise<unknown> = Promise.resolve();
  /** The latest sign-out, which replaces the worker and its key. */
  #leaving = Promise.resolve();

  constructor(client: EngineClient, urls: readonly string[]) {
    this.client = client;
    this.#urls = urls;
    client.state.subscribe(() => {
      const why = this.#endIfLost();
      // At once: rows that arrive after the holder is gone would look like another person's.
      if (why !== null) for (const listener of this.#listeners) listener(why);
    });
  }

  get holder(): string | null {
    return this.#holder;
  }

  /** A worker that replaces a crashed one has another key. */
  readonly publicKey = async (): Promise<string | null> => {
    await this.#leaving;
    // A frame has no button to start it again, and its callers back off.
    if (this.client.state.getState().health === 'stopped') this.client.revive();
    const key = await this.client.request('frameKey', null);
    return key.ok ? key.value : null;
  };

  readonly take = (token: FrameToken): Promise<Result<null, TokenRefusal>> => {
    const { signal } = this.#session;
    const taken = this.#queue.then(() => this.#take(token, signal));
    this.#queue = taken;
    return taken;
  };

  readonly onLost = (listener: (why: TokenRefusal) => void): void => void this.#listeners.add(listener);

  readonly signOut = (): Promise<void> => {
    this.#end();
    this.#leaving = this.client.request('disconnect', null).then(() => this.client.forgetSession());
    return this.#leaving;
  };

  async #take(token: FrameToken, signal: AbortSignal): Promise<Result<null, TokenRefusal>> {
    const key = await this.publicKey();
    if (key === null) return err('unreachable');
    const read = readToken(token, key, Date.now());
    if (!read.ok) return read;
    const { credentials, holder } = read.value;
    if (this.#holder !== null && this.#holder !== holder) return err('otherHolder');
    const request = { ...installationSettings(), urls: this.#urls, credentials, inboxPrefix: frameInbox(key) };
    const result = await (this.#holder === null
      ? this.client.request('connect', { ...request, asTenant: true }, signal)
      : this.client.request('renew', credentials, signal));
    if (signal.aborted) return err('unreachable');
    if (!result.ok) return err(refusalOf(result.error));
    this.#holder = holder;
    const why = this.#endIfLost();
    return why === null ? ok(null) : err(why);
  }

  /** Why the session has ended, if it has just now. */
  #endIfLost(): TokenRefusal | null {
    if (this.#holder === null) return null;
    const { health, status } = this.client.state.getState();
    if (health === 'restarting' || health === 'stopped') {
      // The key is gone with the worker. The next one starts signed out, and needs a new token as after an expiry.
      this.#end();
      this.client.forgetSession();
      return health === 'stopped' ? 'unreachable' : 'expired';
    }
    if (status?.problem == null || (status.link !== 'refused' && status.link !== 'closed')) return null;
    void this.signOut();
    return problemRefusal(status.problem);
  }

  #end(): void {
    this.#holder = null;
    this.#session.abort();
    this.#session = new AbortController();
  }
}

function readToken({ kind, value }: FrameToken, key: string, now: number): Result<ReadToken, TokenRefusal> {
  if (kind === 'service') return err('wrongKind');
  if (kind === 'auth-token') return ok({ credentials: { kind: 'token', token: value }, holder: kind });
  const jwt = value.trim();
  const claims = userKeys(jwt).jwt === jwt ? userClaims(jwt) : null;
  if (claims === null) return err('refused');
  const subject = userKeyOf(jwt);
  if (kind === 'nats-jwt' && subject !== key) return err('wrongKey');
  if (claims.expires !== null && claims.expires * 1000 + clockTolerance < now) return err('expired');
  // Each bearer JWT may be for a new key, which stands in for a missing name.
  const holder = JSON.stringify([claims.account, claims.user === subject ? '' : claims.user]);
  return ok({ credentials: { kind: 'jwt', jwt }, holder });
}

function refusalOf(error: OpError): TokenRefusal {
  if (error.code === 'wrongAccount') return 'otherHolder';
  return error.code === 'connect' ? problemRefusal(error.problem) : 'unreachable';
}

function problemRefusal({ code, detail }: ConnectProblem): TokenRefusal {
  switch (code) {
    case 'expiredCredentials':
      return 'expired';
    case 'wrongPassword':
    case 'badCredentials':
      return /revoked/i.test(detail ?? '') ? 'revoked' : 'refused';
    case 'notSystemAccount':
    case 'listDenied':
    case 'permissionsMissing':
    case 'inboxRefused':
    case 'jetstreamDisabled':
      return 'permissionsMissing';
    case 'unreachable':
      return 'socketFailed';
    case 'mixedContent':
    case 'blockedByPolicy':
      return 'socketBlocked';
    case 'connectionLimit':
      return 'connectionLimit';
    case 'invalidUrl':
    case 'unreadable':
    case 'noReply':
    case 'engineLost':
    case 'unknown':
      return 'unreachable';
  }
}
