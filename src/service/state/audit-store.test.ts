import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { localMs } from '#domain/base/time.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { releasedAuditLog } from '#testing/first-release.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { FileAuditStore } from './audit-store.ts';

const entry = (index: number, day = '2026-12-15'): AuditEntry => ({
  ...releasedAuditLog[0]!,
  id: String(index).padStart(6, '0'),
  at: localMs(Date.parse(day)),
  end: null,
});
const lines = (entries: readonly AuditEntry[]) => entries.map((one) => `${JSON.stringify(one)}\n`).join('');

function setUp(limits: { maxBytes?: number } = {}) {
  const folder = temporaryFolder();
  const warnings: string[] = [];
  const clock = fakeClock(Date.parse('2026-12-20'));
  const store = new FileAuditStore({ folder, clock, warn: (text) => warnings.push(text), ...limits });
  return { folder, warnings, store, december: join(folder, 'a.2026-12.jsonl') };
}

describe('the audit log on disk', () => {
  it('returns every kind of entry exactly, for any cluster key', async () => {
    const { store } = setUp();
    const odd: AuditEntry = {
      ...entry(0),
      command: { kind: 'messageDelete', stream: 'S' as never, sequence: 2n ** 64n - 1n, erase: false },
      request: { subject: 'a\u2028\r\n\ud800', body: '{"$bigint":"1"}' },
    };
    const entries = [odd, ...releasedAuditLog.map((one, index) => ({ ...one, id: entry(index + 1).id }))];
    for (const one of entries) await store.put('../~A', one);
    expect(await store.load('../~A')).toEqual(entries);
    expect(await store.load('../~a')).toEqual([]);
  });

  it('has each of many entries on disk, in order, when its own write ends', async () => {
    const { store, december } = setUp();
    const put = async (one: AuditEntry) => {
      await store.put('a', one);
      expect(readFileSync(december, 'utf8')).toContain(lines([one]));
    };
    const all = Array.from({ length: 20 }, (_, index) => entry(index));
    const writes = all.slice(0, 10).map(put);
    await new Promise((resolve) => setImmediate(resolve));
    await Promise.all([...writes, ...all.slice(10).map(put)]);
    expect(readFileSync(december, 'utf8')).toBe(lines(all));
  });

  it('loads the newest 1,000 entries across months, each in its latest state', async () => {
    const { store, folder, december } = setUp();
    const all = Array.from({ length: 3100 }, (_, index) => entry(index, index < 2500 ? '2026-11-30' : '2026-12-01'));
    writeFileSync(join(folder, 'a.2026-11.jsonl'), lines(all.slice(0, 2500)));
    writeFileSync(december, lines(all.slice(2500)));
    for (const index of [0, 2100]) {
      all[index] = { ...all[index]!, published: 'whole' };
      await store.put('a', all[index]);
    }
    expect(await store.load('a')).toEqual(all.slice(-1000));
  });

  it('loses nothing else to damaged lines or half a line at the end', async () => {
    const { store, december, warnings } = setUp();
    await store.put('a', entry(1));
    appendFileSync(december, `\0\0\0\n{"id":"x"}\n${lines([entry(2)])}${lines([entry(3)]).slice(0, 50)}`);
    expect(await store.load('a')).toEqual([entry(1), entry(2)]);
    await store.put('a', entry(4));
    expect(await store.load('a')).toEqual([entry(1), entry(2), entry(4)]);
    expect(warnings).toEqual([expect.stringContaining(december)]);
  });

  it('rejects an entry that it cannot write, and recovers', async () => {
    const { store, december, warnings } = setUp();
    mkdirSync(december);
    await expect(store.put('a', entry(1))).rejects.toThrow('EISDIR');
    expect(warnings).toEqual([expect.stringContaining('No action is sent')]);
    rmdirSync(december);
    await store.put('a', entry(2));
    expect(readFileSync(december, 'utf8')).toBe(lines([entry(2)]));
  });

  it('keeps a year', async () => {
    const { store, folder } = setUp();
    for (const name of ['a.2025-11.jsonl', 'a.2025-12.jsonl', 'b.2025-01.jsonl', 'notes.txt']) {
      writeFileSync(join(folder, name), '');
    }
    await store.prune();
    expect(readdirSync(folder).sort()).toEqual(['a.2025-12.jsonl', 'notes.txt']);
  });

  it('stays within its size by removing the oldest entries, even within one month', async () => {
    const maxBytes = 10 * lines([entry(0)]).length;
    const { store, folder, december, warnings } = setUp({ maxBytes });
    await store.put('b', entry(0, '2026-10-01'));
    for (let index = 1; index <= 11; index += 1) await store.put('a', entry(index));
    expect(readdirSync(folder)).toEqual(['a.2026-12.jsonl']);
    expect(statSync(december).size).toBeLessThanOrEqual(maxBytes);
    expect(await store.load('a')).toEqual([entry(10), entry(11)]);
    expect(warnings).toEqual([expect.stringContaining('b.2026-10'), expect.stringContaining('oldest entries')]);
  });
});
