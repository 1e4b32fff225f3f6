/** The shop's web site, in the account APP: visitors view products, search and fill carts. */
import type { NatsConnection } from 'nats.ws';
import { publishJson, type Application } from '#scripts/demo/applications.ts';
import { between, newId, oneOf } from '#scripts/demo/random.ts';
import { newCustomerId, newOrder } from './orders.ts';
import { pricing } from './prices.ts';
import { products } from './products.ts';
import { askForStock, stockService } from './stock.ts';

const visit = () => ({
  sessionId: newId('ses'),
  device: oneOf(['phone', 'phone', 'desktop', 'tablet']),
  at: new Date(),
});

function view(connection: NatsConnection) {
  const { sku, kind } = oneOf(products);
  const referrer = oneOf(['search', 'newsletter', 'direct']);
  return publishJson(connection, `web.viewed.${kind}`, { path: `/products/${sku}`, referrer, ...visit() });
}

function search(connection: NatsConnection) {
  const { colour, kind } = oneOf(products);
  const body = { query: `${colour} ${kind}`, results: between(0, 4), ...visit() };
  return publishJson(connection, `web.searched.${oneOf(['en', 'de', 'fr'])}`, body);
}

function fillCart(connection: NatsConnection) {
  const { customerId, items, totalCents } = newOrder();
  return connection
    .jetstream({ timeout: 2_000 })
    .publish(`$KV.carts.${customerId}`, JSON.stringify({ items, totalCents }));
}

function notify(connection: NatsConnection) {
  const body = { customerId: newCustomerId(), template: oneOf(['cart-reminder', 'back-in-stock']), at: new Date() };
  return publishJson(connection, `notifications.${oneOf(['email', 'push'])}`, body, { 'Nats-Msg-Id': newId('ntf') });
}

const account = 'app';
const visitors = [
  { rate: 3, run: view },
  { rate: 0.5, run: search },
  { rate: 0.5, run: askForStock },
  { rate: 0.25, run: fillCart },
];

export const storefrontApplications: Application[] = [
  { name: 'storefront-1', account, jobs: visitors },
  { name: 'storefront-2', account, jobs: visitors },
  stockService,
  pricing,
  { name: 'campaign-scheduler', account, jobs: [{ rate: 1, run: notify }] },
  {
    name: 'notifier',
    account,
    workers: ['email', 'push'].map((consumer) => ({ stream: 'NOTIFICATIONS', consumer })),
  },
  { name: 'recommender', account, workers: [{ stream: 'PAGE_VIEWS', consumer: 'recommendations' }] },
  { name: 'web-analytics', account, workers: [{ stream: 'WEB_ACTIVITY', consumer: 'analytics' }] },
];
