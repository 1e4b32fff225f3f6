/** The faults of the shop's workers. */
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { newId } from '#scripts/demo/random.ts';
import { announce, newOrder } from '#scripts/demo/shop/orders.ts';
import type { Troubles } from '#scripts/demo/shop/troubles.ts';
import type { Fault } from './faults.ts';

export const slowWorker = (troubles: Troubles): Fault => ({
  isActive: () => troubles.isPackingSlow,
  cause: () => void (troubles.isPackingSlow = true),
  mend: () => void (troubles.isPackingSlow = false),
});

/** An order whose amount is a text. The payment service rejects it until it reaches `max_deliver`, or the service is mended. */
export const failingMessage = (cluster: Cluster, troubles: Troubles): Fault => ({
  isActive: () => troubles.rejectsTextAmounts,
  async cause() {
    const running = cluster.servers.filter(({ kind, state }) => kind === 'member' && state === 'running');
    if (running.length === 0) throw new Error('no server is running: start one first');
    const connection = await connectAs(cluster, 'orders', running, 'voucher-import');
    const voucher = { paymentMethod: 'voucher', voucher: newId('vch'), totalCents: '24,90' };
    const order = { ...newOrder(), orderId: 'order-4711', ...voucher };
    const send = async () => {
      await announce(connection, `orders.placed.${order.country}`, order);
      // The invoice service may not be running. If it is, the stream discards the second request.
      return announce(connection, 'payments.charge.voucher', order);
    };
    troubles.rejectsTextAmounts = true;
    await askUntilAnswered('PAYMENTS stores the message', send, 10_000).finally(() => connection.close());
  },
  mend: () => void (troubles.rejectsTextAmounts = false),
});
