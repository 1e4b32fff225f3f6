/** The shop's stock service, which replies to requests. No stream stores them. */
import { headers, type Msg } from 'nats.ws';
import type { Job, Application } from '#scripts/demo/applications.ts';
import { between, oneOf } from '#scripts/demo/random.ts';
import { products } from './products.ts';

/** @param request on `stock.SKU` */
function tellStock(request: Msg) {
  const product = products.find(({ sku }) => request.subject === `stock.${sku}`);
  const fields = headers();
  if (product === undefined) {
    fields.set('Nats-Service-Error-Code', '404');
    fields.set('Nats-Service-Error', 'No such product. Try stock.SKU-1000.');
  } else fields.set('Content-Type', 'application/json');
  const body = product && JSON.stringify({ sku: product.sku, name: product.name, available: between(0, 40) });
  request.respond(body, { headers: fields });
}

export const askForStock: Job['run'] = (connection) => connection.request(`stock.${oneOf(products).sku}`);

export const stockService: Application = {
  name: 'stock-service',
  account: 'app',
  services: [{ subject: 'stock.*', respond: tellStock }],
};
