import { frameRefusals, frameTokenPrefix, type FrameRefusal } from '#domain/session/access/frame-tokens.ts';
import { signInHeaders } from '#domain/session/access/sign-in.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceAccess } from '#state/engine/service-port.ts';
import { presentation, presentFrameToken } from '#state/service/service-request.ts';
import { isFromService, requestSession } from './service-access.ts';
import type { FrameToken, TokenRefusal } from './token-sign-in.ts';

const refusals: Readonly<Record<FrameRefusal, TokenRefusal>> = {
  expired: 'expired',
  revoked: 'revoked',
  unknown: 'refused',
};

/** Keeps a frame admitted by the service, with the tokens that its host hands it. */
export class FrameAccess implements ServiceAccess {
  readonly page = randomId();
  /** `holder`: tells whose token it is. */
  #current: { readonly token: string; readonly holder: string } | null = null;
  #onToken: () => void = () => undefined;
  #hasToken = Promise.resolve();
  /** Requests take turns, or one with an older token could be the last to reach the socket. */
  #turn: Promise<unknown> = Promise.resolve();
  #signOuts = 0;

  /** `onLost`: the service has refused the current token, which is gone now. */
  constructor(private readonly onLost: (why: TokenRefusal) => void) {
    this.#awaitToken();
  }

  /** If the service accepts the token, it also puts it in place of the one that opened this page's socket. */
  take({ kind, value }: FrameToken): Promise<Result<null, TokenRefusal>> {
    const signOuts = this.#signOuts;
    return this.#inTurn(async () => {
      if (kind !== 'service') return err('wrongKind');
      // Anything else may be a secret that was not meant for the service, and may not fit into a header.
      if (!value.startsWith(frameTokenPrefix) || !/^[\w-]{1,256}$/.test(value)) return err('refused');
      const holder = await this.#holderOf(value);
      if (!holder.ok) return holder;
      if (signOuts !== this.#signOuts) return err('revoked');
      if (this.#current !== null && this.#current.holder !== holder.value) return err('otherHolder');
      this.#current = { token: value, holder: holder.value };
      presentFrameToken(value);
      this.#onToken();
      return ok(null);
    });
  }

  /** Also drops a token that is still being checked. */
  signOut(): void {
    this.#signOuts += 1;
    if (this.#current !== null) this.#awaitToken();
  }

  ready(): Promise<void> {
    return this.#hasToken;
  }

  check(): Promise<boolean> {
    return this.#inTurn(async () => {
      const current = this.#current;
      if (current === null) return false;
      const holder = await this.#holderOf(current.token);
      if (this.#current !== current) return false;
      if (holder.ok || holder.error === 'unreachable') return holder.ok;
      this.#awaitToken();
      this.onLost(holder.error);
      return false;
    });
  }

  /** The token may have been replaced while the socket was opening. */
  whileOpen(): void {
    void this.check();
  }

  #awaitToken(): void {
    this.#current = null;
    presentFrameToken('');
    this.#hasToken = new Promise((resolve) => (this.#onToken = resolve));
  }

  async #holderOf(token: string): Promise<Result<string, TokenRefusal>> {
    const reply = await requestSession({ query: { page: this.page } }, presentation(token));
    // Whatever a proxy says, the service has not judged the token.
    if (reply === null || !isFromService(reply)) return err('unreachable');
    const holder = reply.headers.get(signInHeaders.holder);
    if (holder !== null) return ok(holder);
    const reason = frameRefusals.find((one) => one === reply.headers.get(signInHeaders.reason));
    return err(refusals[reason ?? 'unknown']);
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#turn.then(work);
    this.#turn = result.catch(() => undefined);
    return result;
  }
}
