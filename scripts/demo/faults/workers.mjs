// @ts-check
/** The faults of the shop's workers. */
import { askUntilAnswered } from '../ask.mjs';
import { connectAs } from '../client.mjs';
import { announce, newOrder } from '../shop/orders.mjs';

/** @typedef {import('../shop/troubles.mjs').Troubles} Troubles */

/**
 * @param {Troubles} troubles
 * @returns {import('./faults.mjs').Fault}
 */
export const slowWorker = (troubles) => ({
  isActive: () => troubles.isPackingSlow,
  cause: () => void (troubles.isPackingSlow = true),
  mend: () => void (troubles.isPackingSlow = false),
});

/**
 * A payment whose amount is a text. The payment service rejects it until it reaches `max_deliver`, or the service is mended.
 * @param {import('../../cluster/cluster.mjs').Cluster} cluster
 * @param {Troubles} troubles
 * @returns {import('./faults.mjs').Fault}
 */
export const failingMessage = (cluster, troubles) => ({
  isActive: () => troubles.rejectsTextAmounts,
  async cause() {
    const running = cluster.servers.filter(({ kind, state }) => kind === 'member' && state === 'running');
    if (running.length === 0) throw new Error('no server is running: start one first');
    const connection = await connectAs(cluster, 'orders', running, 'voucher-import');
    const payment = { ...newOrder(), paymentMethod: 'voucher', totalCents: '24,90' };
    const send = () => announce(connection, 'payments.charge.voucher', payment);
    troubles.rejectsTextAmounts = true;
    await askUntilAnswered('PAYMENTS stores the message', send, 10_000).finally(() => connection.close());
  },
  mend: () => void (troubles.rejectsTextAmounts = false),
});
