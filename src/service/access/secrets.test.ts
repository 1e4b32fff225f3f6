import { readdirSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '#testing/state-folder.ts';
import { browserTokens, oneTimeCodes, Secrets } from './secrets.ts';

const hour = 3_600_000;

function setUp() {
  const folder = join(temporaryFolder(), 'secrets');
  const files = () => readdirSync(folder).map((name) => join(folder, name));
  return { folder, files, secrets: new Secrets(folder, hour) };
}

const isValid = async (among: Secrets, secret: string) => (await among.noteOf(secret)) !== null;

describe('secrets', () => {
  it('are valid for any process with the same folder, until they are used up', async () => {
    const { folder, secrets } = setUp();
    expect(await isValid(secrets, 'none yet')).toBe(false);
    const [first, second] = [await secrets.issue(), await secrets.issue()];
    const other = new Secrets(folder, hour);
    expect(await other.useUp(first)).toBe(true);
    expect([await isValid(secrets, first), await isValid(other, second)]).toEqual([false, true]);
  });

  it('are used up by exactly one of many simultaneous calls', async () => {
    const { secrets } = setUp();
    const secret = await secrets.issue();
    const results = await Promise.all(Array.from({ length: 20 }, () => secrets.useUp(secret)));
    expect(results.filter(Boolean)).toHaveLength(1);
  });

  it('expire, and expired ones are removed when the next is issued', async () => {
    const { files, secrets } = setUp();
    const old = await secrets.issue();
    const then = new Date(Date.now() - 2 * hour);
    for (const file of files()) utimesSync(file, then, then);
    expect([await isValid(secrets, old), await secrets.useUp(old)]).toEqual([false, false]);
    expect(await isValid(secrets, await secrets.issue())).toBe(true);
    expect(files()).toHaveLength(1);
  });

  it('cannot be read from the folder, which is private', async () => {
    const { folder, files, secrets } = setUp();
    const secret = await secrets.issue();
    const [file = ''] = files();
    expect(file).not.toContain(secret);
    expect(statSync(file).size).toBe(0);
    expect([folder, file].map((path) => statSync(path).mode & 0o077)).toEqual([0, 0]);
    for (const guess of [...readdirSync(folder), '', '.', '..']) expect(await isValid(secrets, guess)).toBe(false);
  });

  it('keep their note, and do not pass for one without if a crash has emptied it', async () => {
    const { files, secrets } = setUp();
    const secret = await secrets.issue('a viewer');
    expect(await secrets.noteOf(secret)).toBe('a viewer');
    for (const file of files()) truncateSync(file);
    expect(await secrets.noteOf(secret)).toBeNull();
    expect(await secrets.noteOf(await secrets.issue())).toBe('');
  });

  it('with the same note replace the oldest beyond 100, and no other', async () => {
    const { folder, files, secrets } = setUp();
    const [oldest, other] = [await secrets.issue('alice'), await secrets.issue('bob')];
    const then = new Date(Date.now() - 60_000);
    for (const file of files()) utimesSync(file, then, then);
    for (let n = 0; n < 99; n++) writeFileSync(join(folder, `${String(n)}.json`), 'alice');
    await secrets.issue('alice');
    expect([await isValid(secrets, oldest), await isValid(secrets, other), files().length]).toEqual([false, true, 101]);
  });

  it('are kept apart by kind, so that a code is no cookie and a cookie no code', async () => {
    const folder = temporaryFolder();
    const [codes, tokens] = [oneTimeCodes(folder), browserTokens(folder)];
    const [code, token] = [await codes.issue(), await tokens.issue()];
    expect([await isValid(tokens, code), await isValid(codes, token)]).toEqual([false, false]);
    expect([await isValid(codes, code), await isValid(tokens, token)]).toEqual([true, true]);
  });
});
