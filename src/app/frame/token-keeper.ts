import type { DurationMs } from '#domain/base/time.ts';
import type { Token, TokenError, TokenRequest } from '#sdk/protocol.ts';
import type { TokenRefusal, TokenSignIn } from '#state/sign-in/token-sign-in.ts';
import type { ProblemCode } from './problems.ts';

/** How long a host may take to hand over a token (ms). */
const patience: DurationMs = 10_000;
/** The bounds of the back-off (ms). No two requests are closer than the first. */
const firstDelay: DurationMs = 1000;
const longestDelay: DurationMs = 60_000;
/** The longest `retryAfterMs` that is honoured (ms). */
const longestHold: DurationMs = 3_600_000;
/** A token that has worked for this long ends the back-off. Also the life of one whose expiry makes no sense (ms). */
const settled: DurationMs = 30_000;
/** Timers stand still while a computer sleeps, so the clock is read at least this often (ms). */
const longestTimer: DurationMs = 5000;

const refusalCodes: Readonly<Record<TokenRefusal, ProblemCode>> = {
  expired: 'token-expired',
  revoked: 'token-revoked',
  refused: 'token-refused',
  wrongKey: 'token-wrong-key',
  wrongKind: 'token-wrong-kind',
  otherHolder: 'token-other-holder',
  permissionsMissing: 'permissions-missing',
  socketFailed: 'websocket-failed',
  socketBlocked: 'websocket-blocked',
  connectionLimit: 'connection-limit',
  unreachable: 'unreachable',
};

/** With these, nobody has judged the token. */
export const connectionProblems: readonly ProblemCode[] = [
  'websocket-failed',
  'websocket-blocked',
  'connection-limit',
  'unreachable',
];

const errorCodes: Readonly<Record<TokenError['reason'], ProblemCode>> = {
  denied: 'token-denied',
  unavailable: 'token-unavailable',
  'login-required': 'login-required',
};

export interface TokenState {
  readonly isSignedIn: boolean;
  /** Why the last token stopped working, until the next one works. */
  readonly lost: ProblemCode | null;
  /** Why the latest attempt to get one failed. */
  readonly failed: ProblemCode | null;
}

export interface TokenKeeperDeps {
  readonly signIn: Pick<TokenSignIn, 'publicKey' | 'take' | 'onLost' | 'signOut'>;
  readonly request: (request: Omit<TokenRequest, 'scopes'>) => void;
  /** How far the servers' clocks are ahead of this browser's (ms). Never rejects. */
  readonly clockOffset: () => Promise<DurationMs>;
  readonly onChange: (state: TokenState) => void;
}

/**
 * Keeps a frame signed in: asks the host for tokens, renews them in time, and backs off while that fails. Whether a token
 * is valid is for the servers to say, never for this browser's clock.
 */
export class TokenKeeper {
  readonly #deps: TokenKeeperDeps;
  #state: TokenState = { isSignedIn: false, lost: null, failed: null };
  #reason: TokenRequest['reason'] = 'start';
  #isAsking = false;
  #isStopped = false;
  #failures = 0;
  /** These three are by the steady clock. */
  #askedAt = -Infinity;
  #acceptedAt = -Infinity;
  #heldUntil = -Infinity;
  #due: { readonly wall: number; readonly steady: number; readonly act: () => void } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Tokens are tried one at a time. Of those that arrive meanwhile, only the last is kept. */
  #isTaking = false;
  #waiting: Token | null = null;

  constructor(deps: TokenKeeperDeps) {
    this.#deps = deps;
    deps.signIn.onLost((why) => this.#lose(why));
    this.#ask();
  }

  /** A host may also send a token unasked. */
  take(token: Token): void {
    if (this.#isStopped) return;
    this.#waiting = token;
    if (!this.#isTaking) void this.#takeWaiting();
  }

  refuse({ reason, retryAfterMs = 0 }: TokenError): void {
    if (!this.#isAsking) return;
    this.#isAsking = false;
    this.#heldUntil = performance.now() + Math.min(retryAfterMs, longestHold);
    this.#fail(errorCodes[reason]);
  }

  /** Asks without the back-off, because the user wants it. */
  retry(): void {
    this.#heldUntil = -Infinity;
    if (!this.#isTaking) this.#askAfter(0);
  }

  /** Does what is due. Call on any sign of life, because a hidden page's timers may fire only once a minute. */
  wake(): void {
    const due = this.#due;
    if (due === null) return;
    clearTimeout(this.#timer);
    // The wall clock can be set back, and the steady one stops during sleep.
    const left = Math.min(due.wall - Date.now(), due.steady - performance.now());
    if (left > 0) this.#timer = setTimeout(() => this.wake(), Math.min(Math.ceil(left), longestTimer));
    else {
      this.#due = null;
      due.act();
    }
  }

  /** Signs out permanently. */
  async stop(): Promise<void> {
    this.#change({ isSignedIn: false, lost: null, failed: null });
    this.#isStopped = true;
    this.#waiting = null;
    this.#cancel();
    await this.#deps.signIn.signOut();
  }

  async #takeWaiting(): Promise<void> {
    this.#isTaking = true;
    for (let token = this.#waiting; token !== null; token = this.#waiting) {
      this.#waiting = null;
      await this.#try(token);
    }
    this.#isTaking = false;
  }

  async #try({ kind, value, expiresAt }: Token): Promise<void> {
    this.#cancel();
    const offset = this.#deps.clockOffset();
    const taken = await this.#deps.signIn.take({ kind, value });
    if (this.#isStopped) return this.#deps.signIn.signOut();
    if (!taken.ok) {
      const code = refusalCodes[taken.error];
      if (!connectionProblems.includes(code)) this.#reason = taken.error === 'expired' ? 'expired' : 'refused';
      this.#fail(code);
      return;
    }
    this.#acceptedAt = performance.now();
    this.#heldUntil = -Infinity;
    this.#reason = 'expiring';
    this.#change({ isSignedIn: true, lost: null, failed: null });
    const ahead = await offset;
    if (!this.#state.isSignedIn) return;
    this.#after(renewalDelay(lifeOf(expiresAt, ahead)), () => {
      this.#failures = 0;
      this.#ask();
    });
  }

  #lose(why: TokenRefusal): void {
    this.#reason = why === 'expired' ? 'expired' : 'refused';
    if (performance.now() - this.#acceptedAt >= settled) this.#failures = 0;
    this.#change({ isSignedIn: false, lost: refusalCodes[why] });
    // After a sleep, an expired token is no failure, and the next one is wanted at once.
    const delay = this.#backOff();
    this.#askAfter(why === 'expired' && this.#failures === 1 ? 0 : delay);
  }

  #fail(code: ProblemCode): void {
    this.#change({ failed: code });
    this.#askAfter(this.#backOff());
  }

  /** Doubles each time, and is spread so that the frames of one host do not ask together. */
  #backOff(): DurationMs {
    const delay = Math.min(firstDelay * 2 ** this.#failures, longestDelay);
    this.#failures += 1;
    return delay * (1 + Math.random() / 4);
  }

  #askAfter(delay: DurationMs): void {
    const earliest = Math.max(this.#askedAt + firstDelay, this.#heldUntil);
    this.#after(Math.max(delay, earliest - performance.now()), () => this.#ask());
  }

  #ask(): void {
    this.#askedAt = performance.now();
    this.#isAsking = true;
    this.#after(patience, () => this.#fail('token-timeout'));
    void this.#deps.signIn.publicKey().then((key) => {
      if (this.#isAsking) this.#deps.request({ reason: this.#reason, ...(key === null ? {} : { userPublicKey: key }) });
    });
  }

  #after(delay: DurationMs, act: () => void): void {
    if (this.#isStopped) return;
    this.#due = { wall: Date.now() + delay, steady: performance.now() + delay, act };
    this.wake();
  }

  #cancel(): void {
    this.#isAsking = false;
    this.#due = null;
    clearTimeout(this.#timer);
  }

  #change(change: Partial<TokenState>): void {
    if (this.#isStopped) return;
    this.#state = { ...this.#state, ...change };
    this.#deps.onChange(this.#state);
  }
}

/** At 80 % of a token's life or 60 s before its end, whichever is earlier; but a short one is used for half its life. */
function renewalDelay(life: DurationMs): DurationMs {
  return Math.max(Math.min(life * 0.8, life - 60_000), life / 2, firstDelay);
}

/** The expiry may be by the servers' clock or by the browser's. Where they differ, the shorter life that makes sense counts. */
function lifeOf(expiresAt: number, serversAhead: DurationMs): DurationMs {
  // A JWT's `exp` is in seconds. As milliseconds, such a number would be in 1973 at the latest.
  const byBrowser = (expiresAt < 1e11 ? expiresAt * 1000 : expiresAt) - Date.now();
  const byServers = byBrowser - serversAhead;
  if (byBrowser <= 0) return byServers > 0 ? byServers : settled;
  if (byServers <= 0) return byBrowser;
  return Math.min(byServers, Math.max(byBrowser, settled));
}
