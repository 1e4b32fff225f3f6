import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { accountId } from '#domain/base/ids.ts';
import { accessSnippet } from './snippet.ts';

const folder = mkdtempSync(`${tmpdir()}/conclave-snippet-`);
afterAll(() => rmSync(folder, { recursive: true }));

it.each(['ORDERS', '-x', '$x', '#a', "it's", 'a"b', 'a\\b', 'a;b}', 'ünï'])(
  'a server accepts the access snippet for %s',
  async (name) => {
    const { path } = await ensureNatsServer({ line: '2.15' });
    const facts = { account: accountId(name), name, pattern: '{account}.$JS.API', system: '$SYS' };
    const snippet = accessSnippet({ ...facts, parts: ['api', 'advisories'] });
    writeFileSync(`${folder}/nats.conf`, `listen: "127.0.0.1:-1"\n${snippet!.text}\n`);
    expect(execFileSync(path, ['-t', '-c', `${folder}/nats.conf`], { encoding: 'utf8', stdio: 'pipe' })).toBeDefined();
  },
);
