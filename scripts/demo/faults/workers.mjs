// @ts-check
/** The faults of the shop's workers. */
import { waitFor } from '../../cluster/wait.mjs';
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
 * A payment whose amount is a text. The payment service asks for it again and again, until it is told to give up.
 * @param {import('../../cluster/cluster.mjs').Cluster} cluster
 * @param {Troubles} troubles
 * @returns {import('./faults.mjs').Fault}
 */
export const failingMessage = (cluster, troubles) => ({
  isActive: () => troubles.hasFailingPayment,
  async cause() {
    const running = cluster.servers.filter(({ kind, state }) => kind === 'member' && state === 'running');
    if (running.length === 0) throw new Error('no server is running: start one first');
    const connection = await connectAs(cluster, 'orders', running, 'voucher-import');
    const payment = { ...newOrder(), paymentMethod: 'voucher', totalCents: '24,90' };
    const send = () => announce(connection, 'payments.charge.voucher', payment);
    await askUntilAnswered('PAYMENTS stores the message', send, 10_000).finally(() => connection.close());
    await waitFor(() => troubles.hasFailingPayment, { what: 'the payment service receives the message' });
  },
  async mend() {
    troubles.givesUp = true;
    try {
      await waitFor(() => !troubles.hasFailingPayment, { what: 'the payment service terminates the message' });
    } finally {
      troubles.givesUp = false;
    }
  },
});
