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
    // 40 px is the smallest text of a wall at 1080p.
    const size = await page.getByRole('alert').evaluate((notice) => parseFloat(getComputedStyle(notice).fontSize));
    expect(size >= 40, `large text in ${document}`).toBe(document === 'wall.html');
  }
});
