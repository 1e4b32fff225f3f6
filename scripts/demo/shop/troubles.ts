/** What is wrong with the shop's workers. The workers read it, and the demo's faults switch it. */
export class Troubles {
  isPackingSlow = false;
  /** The payment service rejects an amount that is written as a text, instead of converting it. */
  rejectsTextAmounts = false;
}
