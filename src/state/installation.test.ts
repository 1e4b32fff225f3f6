import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { EngineClient } from './engine/engine-client.ts';
import { installationSettings, readInstallation } from './installation.ts';

const reported = vi.fn(() => Promise.resolve());
const engine = { request: reported } as unknown as EngineClient;
const answers = vi.fn<typeof fetch>();

const required = { subject: 'audit.console.{user}', policy: 'required' };
const ownDocument = '<!doctype html>\n<html><head><script src="./theme-init.js"></script></head></html>';
const gone = () => new Response('', { status: 404 });
const file = () => new Response('{"audit": {"policy": "required"}}', { headers: { 'Content-Type': 'text/plain' } });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', { isSecureContext: true });
  vi.stubGlobal('fetch', answers);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.clearAllMocks();
});

it.each([
  ['there is no file', gone, { audit: null, readOnly: false }],
  ['this document is served instead', () => new Response(ownDocument), { audit: null, readOnly: false }],
  ['it is served as plain text', file, { audit: required, readOnly: false }],
  ['another page is served instead', () => new Response('<html>Log in</html>'), { audit: null, readOnly: true }],
  ['the server is busy', () => new Response('{}', { status: 503 }), { audit: null, readOnly: true }],
])('derives the read-only and audit settings when %s', async (_what, answer, settings) => {
  answers.mockImplementation(() => Promise.resolve(answer()));
  await readInstallation(engine);
  expect(installationSettings()).toMatchObject(settings);
});

it.each([
  ['there is no response', new TypeError('Failed to fetch')],
  ['the response takes too long', new DOMException('timed out', 'TimeoutError')],
])("is read-only while %s, then applies the file's settings to the current session", async (_what, error) => {
  answers.mockRejectedValue(error);
  await readInstallation(engine);
  expect(installationSettings().readOnly).toBe(true);
  expect(reported).not.toHaveBeenCalled();
  answers.mockImplementation(() => Promise.resolve(file()));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(reported).toHaveBeenLastCalledWith('settings', expect.objectContaining({ audit: required, readOnly: false }));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(answers).toHaveBeenCalledTimes(2);
});
