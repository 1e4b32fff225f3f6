import type { FrameLocator, Locator, Page } from '@playwright/test';
import type { ConfirmRequest, EmbedScope } from '#sdk/protocol.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { chooseAction, offeredActions } from './support/action-menu.ts';
import { pressEnter } from './support/console.ts';
import { startFrameService, type FrameService } from './support/frame-tokens.ts';
import { embed, startHost, type Embedded, type EmbedOptions, type Host } from './support/host.ts';
import { stopServices } from './support/service.ts';
import { test as base, expect } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

// All tests share one service.
const test = base.extend({ services: ({}, use) => use(undefined) });

let world: World;
let host: Host;
let service: FrameService;
test.beforeAll(async () => {
  [world, host] = await Promise.all([startWorld({ names: ['n1', 'n2', 'n3'], fill: false }), startHost()]);
  service = await startFrameService(
    { ...world.serviceOptions('admin'), accounts: [world.cluster.logins.app] },
    host.origins,
  );
});
test.afterAll(async () => {
  await stopServices();
  await Promise.all([host.close(), world.dispose()]);
});

let made = 0;

/** Creates a stream with a consumer and a message, and opens it in a tenant's frame. */
async function open(page: Page, options: Partial<EmbedOptions> = {}, path = '') {
  const name = `S${String((made += 1))}`;
  await createStream(world.cluster, { name, subjects: [name], num_replicas: 3 });
  await askApp(world.cluster, `CONSUMER.DURABLE.CREATE.${name}.c`, {
    stream_name: name,
    config: { durable_name: 'c', ack_policy: 'explicit' },
  });
  await publishAsApp(world.cluster, name, 'first');
  const embedded = await embed(page, host, {
    src: service.url,
    scopes: ['read', 'publish', 'stream-delete'],
    route: `/streams/APP/${name}${path}`,
    getToken: () => service.issue({ account: 'APP' }),
    ...options,
  });
  await expect.poll(embedded.state).toBe('live');
  return { ...embedded, name };
}

const exists = async (name: string) =>
  JSON.stringify(await askApp(world.cluster, 'STREAM.NAMES')).includes(`"${name}"`);
const stateOf = async (name: string) => (await askApp(world.cluster, `STREAM.INFO.${name}`))['state'];
const note = (frame: FrameLocator) => frame.getByTestId('guard-note');

async function prepareDeletion({ frame, name }: Embedded & { readonly name: string }) {
  await chooseAction(frame, 'Delete…');
  await frame.getByLabel('Confirmation').pressSequentially(name);
  return frame.getByRole('button', { name: `Delete ${name}` });
}

/** Clicks where the button is until a click arrives: for 500 ms after such a frame has moved, Chromium drops them. */
async function clickAt(page: Page, button: Locator) {
  await expect(async () => {
    const { x, y, width, height } = (await button.boundingBox())!;
    await page.mouse.click(x + width / 2, y + height / 2);
    await expect(button).toBeFocused({ timeout: 500 });
  }).toPass({ timeout: 15_000 });
}

/** Sets the style of the frame's box, or of a layer over the whole page. `null` removes it. */
function restyle(page: Page, target: string, style: Readonly<Record<string, string>> | null) {
  return page.evaluate(
    ({ target, style }) => {
      const layer =
        document.querySelector<HTMLElement>('aside') ?? document.body.appendChild(document.createElement('aside'));
      const element = target === 'layer' ? layer : document.querySelector<HTMLElement>(target)!;
      if (style !== null) Object.assign(element.style, style);
      else if (element === layer) layer.remove();
      else Object.assign(element.style, { opacity: '', transform: '' });
    },
    { target, style },
  );
}

const layer = { position: 'fixed', inset: '0', background: 'white' };
const clickThrough = { ...layer, opacity: '0.01', pointerEvents: 'none' };

for (const variant of ['sandboxed', 'same-site'] as const) {
  test(
    `nothing is deleted through an overlay, and the button works once it is gone (${variant})`,
    { tag: variant === 'sandboxed' ? [] : '@verify' },
    async ({ page }) => {
      const opened = await open(page, { variant });
      const { frame, box, name, audits } = opened;
      const button = await prepareDeletion(opened);
      const tricks = {
        'a 1 % opaque layer that lets clicks through': ['layer', clickThrough],
        'an opaque layer': ['layer', { ...layer, pointerEvents: 'none' }],
        'a translucent frame': [box, { opacity: '0.99' }],
        'a transformed frame': [box, { transform: 'scale(0.999)' }],
      } as const;
      for (const [trick, [target, style]] of Object.entries(tricks)) {
        await test.step(trick, async () => {
          await expect(button).toHaveAttribute('data-guard', 'clear');
          await expect(note(frame)).toHaveCount(0);
          await restyle(page, target, style);
          await expect(note(frame)).toContainText('covers the frame, transforms it or makes it translucent');
          await clickAt(page, button);
          await page.keyboard.press('Enter');
          await frame.getByLabel('Confirmation').focus();
          expect(await exists(name)).toBe(true);
          await restyle(page, target, null);
        });
      }
      await test.step('a layer that is removed just before the click', async () => {
        await restyle(page, 'layer', layer);
        await expect(button).toHaveAttribute('data-guard', 'covered');
        // The click comes from inside, in the instant of the report, so that a busy machine cannot make it late.
        await button.evaluate((element: HTMLElement) => {
          new MutationObserver((_changes, observer) => {
            observer.disconnect();
            element.click();
          }).observe(element, { attributeFilter: ['data-guard'] });
        });
        await restyle(page, 'layer', null);
        await expect(note(frame)).toContainText('had only just become visible');
        expect(await exists(name)).toBe(true);
      });
      expect(audits).toEqual([]);

      await button.hover();
      await button.click();
      await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
      expect(await exists(name)).toBe(false);
    },
  );
}

test('a deletion needs a key press, which neither pasting nor Enter is', async ({ page }) => {
  const { frame, name } = await open(page);
  await chooseAction(frame, 'Delete…');
  await frame.getByLabel('Confirmation').fill(name);
  const button = frame.getByRole('button', { name: `Delete ${name}` });
  await expect(button).toHaveAttribute('data-guard', 'noKey');
  await button.dispatchEvent('keydown', { key: 'x' });
  await button.press('Enter');
  await expect(note(frame)).toContainText('Type any character');
  expect(await exists(name)).toBe(true);
  await frame.getByLabel('To confirm, type any character').press('x');
  await button.click();
  await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
});

test('Enter in a form publishes only while the button can be seen', async ({ page }) => {
  const { frame, name } = await open(page, { height: 300 }, '/publish');
  const [subject, button] = [frame.getByLabel('Subject', { exact: true }), frame.getByTestId('publish-send')];
  await expect(subject).toHaveValue(name);
  await expect(button).not.toHaveAttribute('title');
  await subject.press('Enter');
  await expect(note(frame)).toContainText('scrolled out of view');
  await expect(button).toHaveAttribute('data-guard', 'clear');
  await restyle(page, 'layer', clickThrough);
  await expect(button).toHaveAttribute('data-guard', 'covered');
  await page.keyboard.press('Enter');
  await expect(note(frame)).toHaveAttribute('data-state', 'covered');
  await restyle(page, 'layer', null);
  await expect(button).toHaveAttribute('data-guard', 'clear');
  await page.keyboard.press('Enter');
  await expect(frame.getByTestId('publish-answer')).toHaveAttribute('data-state', 'stored');
  expect(await stateOf(name)).toMatchObject({ messages: 2 });
});

test('a host that confirms is asked for each request, and only its yes counts', async ({ page }) => {
  const asked: (ConfirmRequest & { readonly answer: (isYes: boolean) => void })[] = [];
  const confirmAction = (request: ConfirmRequest) =>
    new Promise<boolean>((answer) => asked.push({ ...request, answer }));
  const opened = await open(page, { confirmAction });
  const { frame, name, withdrawn } = opened;
  const press = async (button: Locator) => {
    const before = asked.length;
    await button.click();
    await expect(note(frame)).toHaveAttribute('data-state', 'asking');
    await expect.poll(() => asked.length).toBe(before + 1);
    return asked.at(-1)!;
  };
  const button = await prepareDeletion(opened);
  const first = await press(button);
  expect(first).toMatchObject({
    action: 'streamDelete',
    summary: `Permanently deletes stream APP/${name} with all its messages and consumers.`,
  });
  first.answer(false);
  await expect(note(frame)).toContainText('did not confirm');

  // A yes to a question that was withdrawn does not answer the next one.
  const second = await press(button);
  await frame.getByRole('button', { name: 'Cancel' }).click();
  await expect.poll(() => withdrawn).toEqual(['streamDelete']);
  const third = await press(await prepareDeletion(opened));
  second.answer(true);
  expect(await exists(name)).toBe(true);
  expect(opened.audits).toEqual([]);

  // The host's own dialog covers the frame.
  await restyle(page, 'layer', layer);
  third.answer(true);
  await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  expect(await exists(name)).toBe(false);
});

test('a silent host deletes nothing, nor does its yes after it has revoked the frame', async ({ page }) => {
  const answers: ((isYes: boolean) => void)[] = [];
  const opened = await open(page, { confirmAction: () => new Promise((answer) => answers.push(answer)) });
  const button = await prepareDeletion(opened);
  await button.click();
  await expect(note(opened.frame)).toContainText('Waiting for your confirmation');
  await expect(button).toHaveAttribute('aria-disabled', 'true');
  await expect.poll(() => answers.length).toBe(1);
  await opened.call('revoke');
  answers[0]!(true);
  await expect.poll(opened.codes).toContain('signed-out');
  await expect(opened.frame.getByRole('dialog')).toHaveCount(0);
  expect(opened.audits).toEqual([]);
  expect(await exists(opened.name)).toBe(true);
});

test('a browser that cannot tell what covers a frame refuses, and names the remedy', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(IntersectionObserverEntry.prototype, 'isVisible'));
  const opened = await open(page);
  await clickAt(page, await prepareDeletion(opened));
  await expect(note(opened.frame)).toContainText('Use Chrome or Edge, or ask the owner');
  expect(await exists(opened.name)).toBe(true);
  expect(opened.audits).toEqual([]);
});

test(
  'in a frame that is taller than the window, a dialog opens where the user is looking',
  { tag: '@verify' },
  async ({ page }) => {
    await page.setViewportSize({ width: 700, height: 500 });
    const opened = await open(page, { autoHeight: true, scopes: ['read', 'stream-edit'] }, '/consumers/c');
    const { frame, box, name } = opened;
    await expect.poll(async () => (await page.locator(box).boundingBox())?.height).toBeGreaterThan(1000);
    await page.evaluate(() => scrollTo(0, 400));
    await opened.call('navigate', `/streams/APP/${name}/consumers/c?action=pause`);
    const button = frame.getByRole('dialog').getByRole('button', { name: 'Pause c' });
    await expect(button).toHaveAttribute('data-guard', 'clear');
    const { y, height } = (await frame.getByRole('dialog').boundingBox())!;
    expect(await page.evaluate(() => scrollY)).toBeGreaterThan(200);
    expect([Math.round(y), Math.round(height)]).toEqual([0, 500]);
    await pressEnter(button);
    await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
    expect(await askApp(world.cluster, `CONSUMER.INFO.${name}.c`)).toMatchObject({ paused: true });
  },
);

const offered: readonly (readonly [EmbedScope, readonly string[], readonly string[]])[] = [
  ['messages', ['Back up…'], []],
  ['stream-create', ['Verify replicas…', 'Duplicate…'], []],
  ['publish', ['Publish…'], ['Fetch…']],
  ['stepdown', ['Step down leader…'], ['Step down leader…']],
  ['stream-edit', ['Edit…', 'Scale…', 'Seal…'], ['Edit…', 'Pause…', 'Reset…']],
  ['stream-delete', ['Purge…', 'Delete…'], ['Delete…']],
];

for (const [scope, onStream, onConsumer] of offered) {
  test(`the scope ${scope} offers its own controls and no others`, async ({ page }) => {
    const opened = await open(page, { scopes: ['read', scope] });
    const { frame, name } = opened;
    await expect.poll(() => offeredActions(frame)).toEqual(onStream);
    await opened.call('navigate', `/streams/APP/${name}/consumers/c`);
    await expect(frame.getByTestId('consumer-title')).toBeVisible();
    await expect.poll(() => offeredActions(frame)).toEqual(onConsumer);

    await opened.call('navigate', `/streams/APP/${name}/messages?message=1`);
    await expect(frame.getByRole('main')).toContainText(scope === 'messages' ? 'first' : 'needs the scope “messages”');
    await expect(frame.getByRole('button', { name: /Purge|Delete/ })).toHaveCount(0);
    await opened.call('navigate', '/create/stream');
    if (scope !== 'stream-create')
      await expect(frame.getByRole('main')).toContainText('needs the scope “stream-create”');
  });
}

test('a tenant creates a stream without choosing an account or seeing the room on the servers', async ({ page }) => {
  const { frame } = await open(page, { scopes: ['read', 'stream-create'], route: '/create/stream?account=ORDERS' });
  await frame.getByLabel('Name', { exact: true }).fill('MADE');
  await expect(frame.getByLabel('Account', { exact: true })).toHaveCount(0);
  await expect(frame.getByTestId('wizard-estimate')).toBeVisible();
  await expect(frame.getByTestId('wizard-placement')).toHaveCount(0);
  await frame
    .getByRole('link', { name: /Review/ })
    .first()
    .click();
  const button = frame.getByRole('button', { name: 'Create MADE' });
  await button.click();
  await expect(frame.getByTestId('stream-title')).toContainText('MADE');
  await expect(frame.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  expect(await exists('MADE')).toBe(true);
});

test('the console is read-only inside another page, even if its web server sends no headers', async ({ page }) => {
  await createStream(world.cluster, { name: 'FRAMED' });
  await page.route(`${world.url}/`, async (route) => {
    await route.fulfill({ contentType: 'text/html', body: await (await route.fetch()).body() });
  });
  await page.goto(host.origin('same-site'));
  await page.evaluate((src) => {
    document.body.append(Object.assign(document.createElement('iframe'), { src, width: 1300, height: 800 }));
  }, world.demoUrl);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: /admin/i }).click();
  await frame.getByRole('link', { name: 'Streams' }).first().click();
  await frame.getByRole('link', { name: 'FRAMED' }).click();
  await expect(frame.getByTestId('stream-title')).toHaveText('FRAMED');
  await expect(frame.getByText('Open the console in its own tab to make changes.')).toBeVisible();
  await expect(frame.getByRole('link', { name: 'Edit…' })).toHaveCount(0);
  await expect(frame.getByRole('button', { name: 'Actions', exact: true })).toHaveCount(0);
});
