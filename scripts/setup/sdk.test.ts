import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { sdkFiles } from './sdk.ts';

test('the SDK loads without a DOM, has self-contained types, and matches its hash', { timeout: 60_000 }, async () => {
  const files = await sdkFiles();
  const code = files['conclave-embed.js'];
  expect(
    Object.keys((await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`)) as object),
  ).toEqual(['mount']);
  expect(code).not.toMatch(/console\.\w+\(|innerHTML/);
  expect(files['conclave-embed.d.ts']).toContain('export declare function mount');
  expect(files['conclave-embed.d.ts']).not.toMatch(/from '|import\(/);
  expect(files['conclave-embed.js.sri']).toBe(`sha384-${createHash('sha384').update(code).digest('base64')}\n`);
});
