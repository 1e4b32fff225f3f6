/** The shop's pricing, which publishes Protobuf. */
import { fileURLToPath } from 'node:url';
import type { NatsConnection } from 'nats.ws';
import protobuf from 'protobufjs';
import type { Application } from '#scripts/demo/applications.ts';
import { between, oneOf } from '#scripts/demo/random.ts';
import { products } from './products.ts';

const priceChanged = protobuf
  .loadSync(fileURLToPath(new URL('prices.proto', import.meta.url)))
  .lookupType('shop.PriceChanged');

function changePrice(connection: NatsConnection) {
  const { sku, kind, priceCents, currency } = oneOf(products);
  const reason = oneOf(['SALE', 'SUPPLIER']);
  const change = priceChanged.fromObject({
    sku,
    before: { cents: priceCents, currency },
    after: { cents: priceCents + between(1, 4) * (reason === 'SALE' ? -100 : 100), currency },
    reason,
    markets: oneOf([['de', 'fr'], ['de'], ['de', 'fr', 'uk']]),
    changedAt: { seconds: Math.floor(Date.now() / 1000) },
  });
  return connection
    .jetstream({ timeout: 2_000 })
    .publish(`prices.changed.${kind}`, priceChanged.encode(change).finish());
}

export const pricing: Application = { name: 'pricing', account: 'app', jobs: [{ rate: 0.5, run: changePrice }] };
