import { chmodSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ok } from '#lib/result.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { readCommandLine } from '#service/command-line.ts';
import { hashToken, passwordFile, tokensFile } from './credentials.ts';
import { readEntryFile } from './entry-file.ts';
import { isPassword } from './password-hash.ts';
import { runPeopleCommand } from './people-command.ts';

const hash = hashToken('one');

function setUp(content?: string | Uint8Array) {
  const folder = temporaryFolder();
  const file = join(folder, 'people');
  if (content !== undefined) writeFileSync(file, content);
  const run = async (words: string, path = file) => {
    const line = readCommandLine([...words.split(' '), '--auth-tokens', path, '--auth-passwords', path]);
    if (!line.ok || typeof line.value.command === 'string' || !('verb' in line.value.command))
      throw new Error('not a command');
    const deps = { readPassword: () => Promise.resolve(ok('caf\u00e9 au lait, please')), note: () => undefined };
    const result = await runPeopleCommand(line.value.command, line.value.flags, deps);
    return result.ok ? result.value : result.error.problem;
  };
  return { folder, file, run, text: () => readFileSync(file, 'utf8') };
}

describe('a file of people', () => {
  const text = `# The team\r\n\r\n  张伟 : operator : ${hash}  # on call\r\n`;
  it.each([
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ])('is read as %s, with CRLF, comments and spaces', (_, bytes) => {
    const read = readEntryFile(setUp(bytes).file, tokensFile);
    expect(read.ok && [...read.value.entries]).toEqual([
      ['张伟', { roles: new Map([[null, { role: 'operator' }]]), hash }],
    ]);
  });

  it.each([
    ['bob:$2y$05$s3cret', 'has a hash from htpasswd'],
    ['bob:viewer:{SHA}s3cret', 'has a hash from htpasswd'],
    ['bob:s3cret', 'is not of the form NAME:ROLE:HASH'],
    [`bob:s3cret:${hash}`, 'has no role'],
    [`bob:wall:${hash}`, 'has no role'],
    [`bob:viewer@:${hash}`, 'has no valid account'],
    [`bob:viewer@*:${hash}`, 'has no valid account'],
    [`bob:viewer @s3cret:${hash}`, 'has no role'],
    ['bob:viewer:s3cret', 'has no hash'],
    ['bob:viewer:$scrypt$s3cret', 'has a hash that is damaged or from another kind of file'],
    [`:viewer:${hash}`, 'has no valid name'],
    [`alice:administrator:${hash}`, 'repeats the name of line 2'],
  ])('with the line %s is refused without quoting it', (line, fault) => {
    const { file } = setUp(`\nalice:viewer:${hash}\n${line}\n`);
    const read = readEntryFile(file, tokensFile);
    expect(read).toHaveProperty('error.problem', expect.stringContaining(`Line 3 of the tokens file ${file} ${fault}`));
    expect(JSON.stringify(read)).not.toContain('s3cret');
  });
});

describe('the commands', () => {
  it('create a private file with the hash of a password, which matches however it is composed', async () => {
    const { file, run } = setUp();
    await run('user add alice --role operator');
    const read = readEntryFile(file, passwordFile);
    const stored = read.ok ? read.value.entries.get('alice')?.hash : undefined;
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(await isPassword('cafe\u0301 au lait, please', stored)).toBe(true);
    expect(await isPassword('cafe au lait, please', stored)).toBe(false);
  });

  it('change one line, and keep comments, the mode and a link', async () => {
    const { folder, file, run, text } = setUp(`# Team\nci:viewer:${hash} # build\nold:viewer:${hash}`);
    const link = join(folder, 'link');
    symlinkSync(file, link);
    chmodSync(file, 0o640);
    await run('token change ci --role operator', link);
    expect(text()).toContain(`ci:operator:${hash}`);
    await run('token remove old', link);
    const token = await run('token change ci', link);
    expect(text()).toBe(`# Team\nci:operator:${hashToken(token)} # build\n`);
    expect([statSync(file).mode & 0o777, lstatSync(link).isSymbolicLink()]).toEqual([0o640, true]);
  });

  it('write an account into the field of the role, and keep it through other changes', async () => {
    const { file, run, text } = setUp();
    await run('token add ci --role operator --account ORDERS');
    await run('token change ci --role viewer');
    const token = await run('token change ci');
    expect(text()).toBe(`ci:viewer@ORDERS:${hashToken(token)}\n`);
    await run('token change ci --account a@b');
    const read = readEntryFile(file, tokensFile);
    const rights = { role: 'viewer', account: 'a@b' };
    expect(read.ok && read.value.entries.get('ci')).toEqual({
      roles: new Map([[null, rights]]),
      hash: hashToken(token),
    });
  });

  it('that run at once lose nothing', async () => {
    const { folder, run, text } = setUp();
    const tokens = await Promise.all(['a', 'b', 'c'].map((name) => run(`token add ${name} --role viewer`)));
    for (const token of tokens) expect(text()).toContain(hashToken(token));
    expect(readdirSync(folder)).toEqual(['people']);
  });

  it.each([
    ['token add ci --role viewer', 'has this name already'],
    ['token add new', '--role is missing'],
    ['token change ci --role wall', 'no such role'],
    ['token change ci --account A:B', 'This account cannot be used'],
    ['token remove CI', 'does not have this name'],
    ['user add new --role viewer', 'from another kind of file'],
  ])('"%s" changes nothing', async (words, problem) => {
    const { run, text } = setUp(`ci:viewer:${hash}`);
    expect([await run(words), text()]).toEqual([expect.stringContaining(problem), `ci:viewer:${hash}`]);
  });
});

describe('roles in single clusters', () => {
  it.each([
    ['viewer', 'change bob --role operator --cluster eu', 'viewer eu=operator'],
    ['viewer@A=B', 'change bob --role operator --cluster eu', 'viewer@A=B eu=operator@A=B'],
    ['eu=operator us=viewer', 'remove bob --cluster eu', 'us=viewer'],
    ['eu=operator', 'change bob', 'eu=operator'],
  ])('%s after "%s" is %s', async (before, words, after) => {
    const { run, text } = setUp(`bob:${before}:${hash}\n`);
    await run(`token ${words}`);
    expect(text().split(':')[1]).toBe(after);
  });

  it.each([
    ['operator', 'change bob --role viewer --cluster eu', 'gives less in one cluster'],
    ['viewer', 'change bob --account A --cluster eu', 'gives less in one cluster'],
    ['eu=operator', 'change bob --role viewer', 'Name one with --cluster'],
    ['operator', 'remove bob --cluster eu', 'no role of their own'],
    ['viewer', 'change bob --role operator --cluster a:b', 'label cannot be used'],
    ['eu=viewer eu=operator', 'remove bob', 'two roles'],
  ])('%s refuses "%s"', async (before, words, problem) => {
    const { run, text } = setUp(`bob:${before}:${hash}\n`);
    expect(await run(`token ${words}`)).toContain(problem);
    expect(text()).toBe(`bob:${before}:${hash}\n`);
  });
});
