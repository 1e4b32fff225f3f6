/** What the shop has before its first order: a catalogue, settings, and a price list. */
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { publishJson } from '#scripts/demo/applications.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { names, withAccount } from '#scripts/demo/create-assets.ts';
import { products } from './products.ts';

const settings = {
  'checkout.currency': 'EUR',
  'checkout.payment-methods': ['card', 'wallet', 'transfer'],
  'shipping.free-from-cents': 5000,
  'features.gift-wrap': { enabled: true, rolloutPercent: 25 },
};

const priceList = ['sku,name,price_cents', ...products.map(({ sku, name, priceCents }) => [sku, name, priceCents])];

/**
 * Creates the buckets that are missing, and fills a catalogue that has never had a message.
 * @returns how many buckets the shop has
 */
export function stockShop(cluster: Cluster): Promise<number> {
  const servers = cluster.servers.filter((server) => server.cluster === cluster.clusters[0]);
  return withAccount(cluster, servers, 'app', async (connection, manager) => {
    const { views } = connection.jetstream({ timeout: 2_000 });
    /** How each is created, by the name of its stream. */
    const buckets: Record<string, () => Promise<unknown>> = {
      KV_settings: async () => {
        const bucket = await views.kv('settings', { replicas: 3, history: 5 });
        for (const [key, value] of Object.entries(settings)) await bucket.put(key, JSON.stringify(value));
      },
      KV_carts: () => views.kv('carts', { replicas: 3, ttl: 10 * 60_000 }),
      OBJ_reports: async () => {
        // Not enumerable: the client library reads this option and also forwards it, which servers reject since 2.12.
        const store = await views.os('reports', Object.defineProperty({}, 'replicas', { value: 3 }));
        await store.putBlob({ name: 'price-list.csv' }, new TextEncoder().encode(`${priceList.join('\n')}\n`));
      },
    };
    const there = await names(connection, 'STREAM.NAMES');
    const missing = Object.entries(buckets).filter(([stream]) => !there.has(stream));
    await Promise.all(missing.map(([stream, create]) => askUntilAnswered(`${stream} is created`, create)));

    const { state } = await askUntilAnswered('CATALOG responds', () => manager.streams.info('CATALOG'));
    for (const product of state.last_seq === 0 ? products : []) {
      const subject = `catalog.${product.kind}.${product.sku}`;
      await askUntilAnswered(`${subject} is stored`, () =>
        publishJson(connection, subject, product, { 'Nats-Msg-Id': product.sku }),
      );
    }
    return Object.keys(buckets).length;
  });
}
