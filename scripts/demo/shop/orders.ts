/** The way of an order through the account ORDERS: it is placed, invoiced, charged, packed and shipped. */
import { randomBytes } from 'node:crypto';
import type { NatsConnection, JsMsg, PubAck } from 'nats.ws';
import { fullPace, publishJson, type Worker, type Application } from '#scripts/demo/applications.ts';
import { between, newId, oneOf } from '#scripts/demo/random.ts';
import { products } from './products.ts';
import type { Troubles } from './troubles.ts';

type Order = {
  orderId: string;
  customerId: string;
  country: string;
  items: { sku: string; quantity: number; priceCents: number }[];
  totalCents: number;
  currency: string;
  paymentMethod: string;
};

export const newCustomerId = (): string => `cus_${between(10_000, 10_999)}`;

export function newOrder(): Order {
  const items = Array.from({ length: between(1, 3) }, () => {
    const { sku, priceCents } = oneOf(products);
    return { sku, quantity: between(1, 4), priceCents };
  });
  return {
    orderId: newId('ord'),
    customerId: newCustomerId(),
    country: oneOf(['de', 'de', 'fr', 'nl', 'es', 'pl']),
    items,
    totalCents: items.reduce((sum, { quantity, priceCents }) => sum + quantity * priceCents, 0),
    currency: 'EUR',
    paymentMethod: oneOf(['card', 'card', 'wallet', 'transfer']),
  };
}

/**
 * The id lets the stream discard what a worker publishes again after a redelivery. An order may be placed again with
 * another voucher. The messages of one order share a trace.
 */
export function announce(
  connection: NatsConnection,
  subject: string,
  body: { orderId: string; voucher?: string } & Record<string, unknown>,
  cause?: JsMsg,
): Promise<PubAck> {
  const hex = (bytes: number) => randomBytes(bytes).toString('hex');
  const trace = cause?.headers?.get('traceparent').split('-')[1] ?? hex(16);
  const fields = {
    'Nats-Msg-Id': `${body.voucher ?? body.orderId}:${subject}`,
    traceparent: `00-${trace}-${hex(8)}-01`,
  };
  return publishJson(connection, subject, { ...body, at: new Date() }, fields);
}

/** A message that someone has published by hand need not be an order. A worker acknowledges it and does nothing else. */
const withOrder =
  (handle: (order: Order, message: JsMsg, connection: NatsConnection) => unknown): NonNullable<Worker['handle']> =>
  (message, connection) => {
    const order = readOrder(message);
    return order && handle(order, message, connection);
  };

function readOrder(message: JsMsg): Order | undefined {
  try {
    const order = message.json<Order>();
    const tokens = [order.orderId, order.country, order.paymentMethod, ...order.items.map(({ sku }) => sku)];
    return tokens.every((token) => typeof token === 'string' && /^[\w-]+$/.test(token)) ? order : undefined;
  } catch {
    return undefined;
  }
}

const invoice = withOrder((order, message, connection) =>
  announce(connection, `payments.charge.${order.paymentMethod}`, order, message),
);

const pack = withOrder(async (order, message, connection) => {
  const { orderId, items } = order;
  const carrier = oneOf(['post', 'courier', 'locker']);
  await Promise.all([
    ...items.map(({ sku, quantity }) =>
      announce(connection, `inventory.picked.${sku}`, { orderId, sku, quantity }, message),
    ),
    announce(connection, `shipments.packed.${carrier}`, { ...order, carrier, parcelId: newId('par') }, message),
  ]);
});

const handOver = withOrder((order, message, connection) =>
  announce(connection, `orders.shipped.${order.country}`, order, message),
);

export function orderApplications(troubles: Troubles): Application[] {
  const account = 'orders';
  const place = (connection: NatsConnection) => {
    const order = newOrder();
    return announce(connection, `orders.placed.${order.country}`, order);
  };
  const charge = withOrder(async (order, message, connection) => {
    if (!Number.isInteger(order.totalCents) && troubles.rejectsTextAmounts)
      throw new Error('the amount is not a whole number of cents');
    const totalCents = Number(String(order.totalCents).replace(',', ''));
    await announce(connection, `orders.paid.${order.country}`, { ...order, totalCents }, message);
  });
  const packingPace = () => (troubles.isPackingSlow ? { batch: 1, pauseMs: 4_000 } : fullPace);
  return [
    { name: 'checkout-api-1', account, jobs: [{ rate: 2, run: place }] },
    { name: 'checkout-api-2', account, jobs: [{ rate: 1, run: place }] },
    { name: 'invoice-service', account, workers: [{ stream: 'ORDERS', consumer: 'invoicing', handle: invoice }] },
    { name: 'payment-service', account, workers: [{ stream: 'PAYMENTS', consumer: 'charging', handle: charge }] },
    {
      name: 'warehouse',
      account,
      workers: [
        { stream: 'ORDERS', consumer: 'packing', handle: pack, pace: packingPace },
        { stream: 'INVENTORY', consumer: 'restocking' },
      ],
    },
    {
      name: 'shipping-service',
      account,
      workers: [
        { stream: 'SHIPMENTS', consumer: 'handover', handle: handOver },
        { stream: 'SHIPMENTS', consumer: 'tracking' },
      ],
    },
    {
      name: 'report-builder',
      account,
      workers: [
        { stream: 'ORDERS_REPORTING', consumer: 'sales-report', pace: () => ({ batch: 900, pauseMs: 10_000 }) },
      ],
    },
  ];
}
