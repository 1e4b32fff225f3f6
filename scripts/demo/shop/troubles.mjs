// @ts-check
/** A rejected payment comes back every 3 s. One that stays away for this long, while others arrive, has been removed. */
const goneAfterMs = 15_000;

/** What is wrong with the shop's workers. The workers read and write it, and the demo's faults switch it. */
export class Troubles {
  isPackingSlow = false;
  /** The payment service terminates what it cannot charge, instead of asking for it again. */
  givesUp = false;
  /** When each payment that keeps failing was last delivered, by its sequence. @type {Map<number, number>} */
  #failing = new Map();

  get hasFailingPayment() {
    return this.#failing.size > 0;
  }

  /**
   * Throws, so that the message is delivered again, unless the payment service gives up.
   * @param {Pick<import('nats.ws').JsMsg, 'seq' | 'term'>} message
   */
  rejectPayment(message) {
    if (!this.givesUp) {
      this.#failing.set(message.seq, performance.now());
      throw new Error('the amount is not a whole number of cents');
    }
    message.term();
    this.#failing.delete(message.seq);
  }

  notePayment() {
    for (const [sequence, at] of this.#failing)
      if (performance.now() - at > goneAfterMs) this.#failing.delete(sequence);
  }
}
