// @ts-check
/** The shop's stock service, which replies to requests. No stream stores them. */
import { headers } from 'nats.ws';
import { between, oneOf } from '../random.mjs';
import { products } from './products.mjs';

/** @param {import('nats.ws').Msg} request on `stock.SKU` */
function tellStock(request) {
  const product = products.find(({ sku }) => request.subject === `stock.${sku}`);
  const fields = headers();
  if (product === undefined) {
    fields.set('Nats-Service-Error-Code', '404');
    fields.set('Nats-Service-Error', 'No such product. Try stock.SKU-1000.');
  } else fields.set('Content-Type', 'application/json');
  const body = product && JSON.stringify({ sku: product.sku, name: product.name, available: between(0, 40) });
  request.respond(body, { headers: fields });
}

/** @type {import('../applications.mjs').Job['run']} */
export const askForStock = (connection) => connection.request(`stock.${oneOf(products).sku}`);

/** @type {import('../applications.mjs').Application} */
export const stockService = {
  name: 'stock-service',
  account: 'app',
  services: [{ subject: 'stock.*', respond: tellStock }],
};
