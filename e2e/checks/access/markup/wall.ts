import type { Page } from '@playwright/test';
import { shorten } from '#text/literal.ts';
import type { TestService } from '#e2e/support/service.ts';
import type { Search, Visit } from './visit.ts';
import { marked, textsOf } from './witness.ts';

/** The screen is so tall that no list needs a second screenful. */
export async function openWall(page: Page, { address }: TestService, search: Search = {}) {
  await page.setViewportSize({ width: 1080, height: 4000 });
  const query = new URLSearchParams({ scale: '0.6', ...search });
  await page.goto(address.replace('/#', `/wall.html?${String(query)}#`));
  return page.getByTestId('wall');
}

/** For each page, its fields and the marks of the texts in them. */
const pages = {
  servers: { wallServer: 'node' },
  lag: { wallStream: 'stream', wallAccount: 'account' },
  consumers: { wallConsumer: 'consumer' },
  events: { wallEvent: 'removed' },
};

const removalOf = (server: string) => ({
  subject: '$JS.EVENT.ADVISORY.SERVER.REMOVED',
  json: { type: 'io.nats.jetstream.advisory.v1.server_removed', id: server, server },
});

/** A wall names no more of its unknown parameters. */
const parametersShown = 3;

export async function showWall({ page, witness, texts, service, server }: Visit) {
  for (const [index, [name, fields]] of Object.entries(pages).entries()) {
    const unknown = texts.slice(index * parametersShown, (index + 1) * parametersShown);
    const wall = await openWall(page, service, { pages: name, ...Object.fromEntries(unknown.map((one) => [one, ''])) });
    if (name === 'events') for (const text of texts) server.publish(removalOf(marked(text, 'removed')));
    for (const [field, mark] of Object.entries(fields))
      await witness.readsAll(texts, field, textsOf(wall), (text) => marked(text, mark));
    if (name === 'servers') await witness.readsAll(texts, 'wallDomain', textsOf(wall), (text) => `${text}: `);
    const notices = textsOf(wall.getByTestId('wall-notice'));
    await witness.readsAll(unknown, 'wallParameter', notices, (text) => shorten(text, 24));
  }
}
