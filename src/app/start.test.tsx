// @vitest-environment jsdom
import { expect, it, onTestFinished } from 'vitest';
import { EngineClient } from '#state/engine/engine-client.ts';
import { startI18n } from './i18n/start.ts';
import { render } from './start.tsx';

it.each([
  ['fromBase64', Uint8Array],
  ['rawJSON', JSON],
])('a browser without %s is told that it is too old, and shows no figures', async (name, owner) => {
  await startI18n();
  const before = Object.getOwnPropertyDescriptors(owner);
  onTestFinished(() => void Object.defineProperties(owner, before));
  Reflect.deleteProperty(owner, name);
  document.body.innerHTML = '<div id="root"></div>';
  render(new EngineClient(() => ({ post: () => undefined, close: () => undefined }), 'test'), '3 servers');
  expect(document.body.textContent).toMatch(/^This browser is too old/);
});
