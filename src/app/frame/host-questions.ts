import { randomId } from '#lib/random-id.ts';
import type { HostQuestion } from '#state/frame.ts';
import type { Send } from './host-link.ts';

/** Confirmations that are open in the host's page. Each can be answered once. */
export class HostQuestions {
  readonly #send: Send;
  readonly #open = new Map<string, (isConfirmed: boolean) => void>();

  constructor(send: Send) {
    this.#send = send;
  }

  ask({ action, summary }: HostQuestion, signal: AbortSignal): Promise<boolean> {
    if (signal.aborted) return Promise.resolve(false);
    const nonce = randomId();
    signal.addEventListener('abort', () => this.#withdraw(nonce), { once: true });
    return new Promise((resolve) => {
      this.#open.set(nonce, resolve);
      this.#send('confirm-request', { action, summary, nonce });
    });
  }

  answer(nonce: string, isConfirmed: boolean): void {
    this.#open.get(nonce)?.(isConfirmed);
    this.#open.delete(nonce);
  }

  withdrawAll(): void {
    for (const nonce of this.#open.keys()) this.#withdraw(nonce);
  }

  #withdraw(nonce: string): void {
    if (this.#open.has(nonce)) this.#send('confirm-cancel', { nonce });
    this.answer(nonce, false);
  }
}
