import { expect, test } from './test.ts';

test('the console, a wall and a frame tell a browser that it is too old', async ({ page, start }) => {
  const world = await start();
  await page.addInitScript(() => {
    Reflect.deleteProperty(Uint8Array, 'fromBase64');
    for (const name of ['toBase64', 'toHex']) Reflect.deleteProperty(Uint8Array.prototype, name);
  });
  for (const document of ['index.html', 'wall.html', 'embed.html']) {
    await page.goto(`${world.url}/${document}`);
    await expect(page.locator('#root'), document).toHaveText(/^This browser is too old\./);
  }
});
