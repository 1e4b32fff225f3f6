import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { defaultPollLimits } from '#domain/session/installation/poll-limits.ts';
import type { Result } from '#lib/result.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import type { StartFailure } from './failure.ts';
import { readSettings, readStandingCode } from './settings.ts';

function fileWith(content: string): string {
  const file = join(temporaryFolder(), 'file');
  writeFileSync(file, content);
  return file;
}

const refusalOf = (result: Result<unknown, StartFailure>) =>
  result.ok ? 'accepted' : `${result.error.problem} ${result.error.next}`;

describe('--config', () => {
  it('is optional', () => {
    expect(readSettings(undefined, vi.fn())).toEqual({
      ok: true,
      value: { settings: { accountPrefix: '{account}.$JS.API' }, frameOrigins: [] },
    });
  });

  it('gives the account prefix and the audit target, and warns about what it ignores', () => {
    const warn = vi.fn();
    const file = fileWith('{ "accountPrefix": "JS.{account}", "audit": { "policy": "required" }, "colour": "red" }');
    expect(readSettings(file, warn)).toEqual({
      ok: true,
      value: {
        settings: {
          accountPrefix: 'JS.{account}',
          audit: { policy: 'required', subject: 'audit.console.{user}' },
          pollBudget: defaultPollLimits,
          thresholds: {},
        },
        frameOrigins: [],
        labels: [],
      },
    });
    expect(warn.mock.calls).toEqual([[`${file}: "colour" is ignored.`]]);
  });

  it.each([
    ['', 'it is empty'],
    ['{\n// later\n}', 'line 2 has a comment'],
    ['{ "allowWriting": true, }', 'line 1 has a trailing comma'],
    ['audit: required', 'it is not JSON'],
    ['[]', 'a single JSON object'],
    ['{ "audit": {} }', '"audit.policy" is missing'],
    ['{ "audit": { "policy": "always" } }', '"audit.policy" has a wrong value'],
    ['{ "embed": { "origins": ["https://*.example.com"] } }', '"embed.origins.0" has a wrong value. Write "embed"'],
    ['{ "audti": { "policy": "required" } }', 'may be a misspelt "audit"'],
  ])('refuses %j', (content, problem) => {
    expect(refusalOf(readSettings(fileWith(content), vi.fn()))).toContain(problem);
  });

  it('refuses a missing file', () => {
    expect(refusalOf(readSettings(join(temporaryFolder(), 'none'), vi.fn()))).toMatch(/^Cannot read .* --config/);
  });
});

describe('--code-file', () => {
  it('is optional', () => {
    expect(readStandingCode(undefined)).toEqual({ ok: true, value: null });
  });

  it.each([22, 256])('gives a code of %i characters, without the line break', (length) => {
    const code = 'a-_9'.padEnd(length, 'Z');
    expect(readStandingCode(fileWith(`${code}\r\n`))).toEqual({ ok: true, value: code });
  });

  it.each([
    ['empty', ''],
    ['too short', 's3cret'.padEnd(21, 'x')],
    ['too long', 's3cret'.padEnd(257, 'x')],
    ['unfit for an address', 's3cret #'.padEnd(30, 'x')],
  ])('refuses a code that is %s, without showing it', (_what, code) => {
    const result = readStandingCode(fileWith(code));
    expect(refusalOf(result)).toContain('must be 22 to 256');
    expect(JSON.stringify(result)).not.toContain('s3cret');
  });

  it('refuses a missing file', () => {
    expect(refusalOf(readStandingCode(join(temporaryFolder(), 'none')))).toMatch(/^Cannot read .* --code-file/);
  });
});
