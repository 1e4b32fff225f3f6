import { expect, type Page } from '@playwright/test';
import type { NatsConnection } from 'nats.ws';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { protoNames, sampleMessages, samplePath } from '#testing/protobuf/samples.ts';
import { goTo } from './console.ts';

const order = sampleMessages[0]!;

/**
 * Goes from a Protobuf body without a schema to reading and editing it wherever a body appears. The page must have a
 * connection of the account `APP`, to which `client` belongs. `atRest` is called on each screen that is worth a look.
 */
export async function walkThroughProtobuf(page: Page, client: NatsConnection, atRest: (name: string) => Promise<void>) {
  const manager = await client.jetstreamManager();
  const jetstream = client.jetstream();
  await manager.streams.add({ name: 'SALES', subjects: ['sales.>'] });
  await manager.consumers.add('SALES', { durable_name: 'billing', ack_policy: 'explicit' as never });
  for (const { type, bytes } of sampleMessages.toReversed())
    await jetstream.publish(`sales.${type.split('.').at(-1)!.toLowerCase()}`, bytes, retryingPublishOptions);
  const carts = await jetstream.views.kv('carts');
  await carts.put('open', order.bytes);
  const [dialog, reader, type] = [
    page.locator('dialog[open]'),
    page.getByTestId('reader'),
    page.getByTestId('protobuf-type'),
  ];
  const newest = page.getByTestId('message-row').first();

  await goTo(page, 'streams/APP/SALES/messages');
  await expect(newest).toContainText('"1":"lamp"', { timeout: 30_000 });
  await newest.click();
  await expect(type).toHaveAttribute('data-state', 'numbered');
  await atRest('protobuf-numbers');

  await page.getByRole('button', { name: 'Add a schema…' }).click();
  const addFiles = async (...names: string[]) => {
    const choosing = page.waitForEvent('filechooser');
    await dialog.getByRole('button', { name: 'Add files…' }).click();
    await (await choosing).setFiles(names.map(samplePath));
  };
  await addFiles('shop/order.proto');
  await expect(dialog).toContainText(/order\.proto, line 24.*shop\/common\/money\.proto/);
  await atRest('protobuf-fault');
  await addFiles(...protoNames);
  await expect(page.getByTestId('schema-file')).toHaveCount(protoNames.length);
  await page.keyboard.press('Escape');
  await expect(type).toHaveAttribute('data-state', 'guessed');
  await expect(page.getByRole('button', { name: 'Schemas…' })).toBeFocused();
  await expect(type).toHaveAttribute('data-type', order.type);
  await expect(newest).toContainText(/guessed.*"orderId"/);
  await atRest('protobuf-guess');

  await page.getByRole('button', { name: 'Make it a rule…' }).click();
  await dialog.getByRole('button', { name: 'Add rule' }).click();
  await expect(page.getByTestId('type-rule')).toContainText('sales.order');
  await atRest('protobuf-schemas');
  await page.keyboard.press('Escape');
  await expect(type).toHaveAttribute('data-state', 'named');
  await expect(newest).not.toContainText('guessed');
  await atRest('protobuf');

  await reader.getByRole('link', { name: 'Edit and publish again…' }).click();
  await page.getByRole('button', { name: 'Edit as JSON' }).click();
  const body = page.getByLabel('Body', { exact: true });
  await expect(body).toHaveValue(/"orderId"/);
  expect(JSON.parse(await body.inputValue())).toEqual(order.json);
  await atRest('protobuf-publish');
  await body.fill('{"ordreId": 1}');
  await expect(page.getByTestId('publish-send')).toHaveAttribute('aria-disabled', 'true');
  await body.fill('{"orderId": 9007199254740993}');
  await page.getByTestId('publish-send').click();
  await expect(page.getByTestId('publish-answer')).toHaveAttribute('data-state', 'stored');
  const published = await manager.streams.getMessage('SALES', { last_by_subj: 'sales.order' });
  const exactOrderId = '088180808080808010';
  expect(Buffer.from(published.data).toString('hex')).toBe(exactOrderId);

  await goTo(page, 'streams/APP/SALES/consumers');
  await page.getByRole('link', { name: 'Fetch…' }).click();
  await page.getByLabel('Batch size').fill(String(sampleMessages.length + 1));
  await page.getByTestId('fetch').click();
  const delivery = page.getByTestId('delivery').filter({ hasText: '"orderId":"9007199254740993"}' });
  await delivery.getByRole('button', { name: /^Term/ }).click();
  await atRest('protobuf-fetch');
  await goTo(page, 'failed');
  await expect(page.getByTestId('failed-message')).toContainText('"orderId":"9007199254740993"', { timeout: 15_000 });

  await goTo(page, 'kv/APP/carts');
  await page.getByTestId('key-row').click();
  await expect(page.getByTestId('key-body')).toContainText('orderId');
  await page.getByRole('button', { name: 'Write value…' }).click();
  await dialog.getByRole('button', { name: 'Edit as JSON' }).click();
  await atRest('protobuf-key');
  await dialog.getByLabel(/^Value/).fill('{"orderId": "9007199254740993"}');
  await dialog.getByRole('button', { name: 'Write', exact: true }).click();
  await expect(dialog).toHaveCount(0);
  expect(Buffer.from((await carts.get('open'))!.value).toString('hex')).toBe(exactOrderId);
}
