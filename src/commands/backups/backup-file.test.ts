import { describe, expect, it } from 'vitest';
import { backupJsonFile, dataFile, type ChosenFile } from '#domain/backups/backup.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import { recordedBackup, recordedVersions, tarOf } from '#testing/backups.ts';
import { checkData, openBackup, readBackup } from './backup-file.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const never = new AbortController().signal;
const { reply, data } = recordedBackup('2.15.1');
const description = bytes(JSON.stringify(reply));
const file = (name: string, content: Uint8Array<ArrayBuffer>): ChosenFile => ({ name, content: new Blob([content]) });
const fault = (name: string) => ({ ok: true, value: { fault: name } });

describe('a selected backup', () => {
  it.each(recordedVersions)('from %s describes its contents', async (version) => {
    const recorded = recordedBackup(version);
    const format = version === '2.15.1' ? 'messages' : 'files';
    const files = [file(dataFile, recorded.data), file(backupJsonFile, bytes(JSON.stringify(recorded.reply)))];
    const facts = { config: { name: 'SHELF' }, format, size: recorded.data.length };
    expect(await readBackup({ files })).toMatchObject({ ok: true, value: { facts } });
  });

  it.each([
    ['named as by nats 0.5', 'backup.json', 'stream.arc.s2'],
    ['named as by earlier versions and this console', backupJsonFile, dataFile],
    ['as Chrome renames a second download', 'backup (1).json', 'stream.tar (1).s2'],
    ['as Firefox does', 'backup(2).json', 'stream.arc(2).s2'],
    ['as Safari does', 'backup-3.json', 'stream.arc-3.s2'],
  ])('is read from two files, a folder or a tar archive, %s', async (_, json, s2) => {
    const facts = { ok: true, value: { facts: { config: { name: 'SHELF' }, size: data.length } } };
    const both = [file(json, description), file(s2, data)];
    const folder = [
      file(`ORDERS/${json}`, description),
      file(`ORDERS/${s2}`, data),
      file('ORDERS/.DS_Store', data),
      file('ORDERS/._backup.json', data),
    ];
    const tar = [file('b.tar', tarOf({ [`x/${json}`]: description, [`x/${s2}`]: data, 'x/more': description }))];
    const renamed = [file('b', tarOf({ [json]: description, [s2]: data }))];
    for (const files of [both, folder, tar, renamed]) expect(await readBackup({ files })).toMatchObject(facts);
  });

  it('may have a byte order mark and Windows line endings in its metadata file', async () => {
    const edited = bytes(`\ufeff${JSON.stringify(reply, null, 2).replaceAll('\n', '\r\n')}`);
    const read = await readBackup({ files: [file(backupJsonFile, edited), file('stream.arc.s2', data)] });
    expect(read).toMatchObject({ ok: true, value: { facts: { config: { name: 'SHELF' } } } });
  });

  it('is recognised as one of several in an account folder, its tar archive or a set of files', async () => {
    const folder = [
      file('all/SHELF/backup.json', description),
      file('all/SHELF/stream.arc.s2', data),
      file('all/MEM/backup.json', new Uint8Array()),
      file('all/MEM/stream.tar.s2', new Uint8Array()),
    ];
    const one = tarOf({ [backupJsonFile]: description, 'stream.arc.s2': data });
    const all = tarOf({
      'all/SHELF/backup.json': description,
      'all/SHELF/stream.arc.s2': data,
      'all/MEM/backup.json': new Uint8Array(),
      'all/MEM/stream.tar.s2': new Uint8Array(),
    });
    for (const [files, names] of [
      [folder, ['all/MEM', 'all/SHELF']],
      [[file('x.tar', all)], ['all/MEM', 'all/SHELF']],
      [
        [file('b.tar', one), file('a.tar', one)],
        ['a.tar', 'b.tar'],
      ],
    ] as const) {
      const read = await readBackup({ files });
      if (!read.ok || !('several' in read.value)) throw new Error('not several');
      expect(read.value.several.map(({ name }) => name)).toEqual(names);
      const [first, second] = read.value.several;
      expect(await readBackup({ files: second!.files })).toMatchObject({
        value: { facts: { config: { name: 'SHELF' } } },
      });
      if (first!.name.endsWith('MEM')) expect(await readBackup(first!)).toEqual(fault('unfinished'));
    }
  });

  it('reports what is missing or what was selected instead', async () => {
    const json = file(backupJsonFile, description);
    const s2 = file('stream.arc.s2', data);
    const sparse = new Blob([]);
    Object.defineProperty(sparse, 'size', { value: maxBackupBytes + 1 });
    for (const [files, what] of [
      [[], 'nothing'],
      [[file('all/readme.txt', data), file('all/notes', data)], 'nothing'],
      [[json], 'noData'],
      [[s2], 'noDescription'],
      [[file('a.tar', tarOf({ 'stream.arc.s2': data }))], 'noDescription'],
      [[file(backupJsonFile, bytes('{}')), s2], 'notDescription'],
      [[file(backupJsonFile, new Uint8Array(1024 * 1024 + 1)), s2], 'notDescription'],
      [[json, file('stream.arc.s2', bytes('x'.repeat(900)))], 'notArchive'],
      [[json, s2, file('stream.tar.s2', data)], 'mixed'],
      [[json, file('backup (1).json', description), s2], 'mixed'],
      // Left by a tool that was interrupted or was refused a backup of a memory stream.
      [[file(backupJsonFile, new Uint8Array()), file('stream.tar.s2', new Uint8Array())], 'unfinished'],
      [[file(backupJsonFile, new Uint8Array()), s2], 'unfinished'],
      [[json, { name: 'stream.arc.s2', content: sparse }], 'tooLarge'],
      [[file('ORDERS.zip', bytes('PK'))], 'packed'],
      [[file('ORDERS.tar.gz', bytes('\u001f'))], 'packed'],
      [[file('a.tar', bytes('x'.repeat(9000)))], 'notArchive'],
      [[file('a.tar', new Uint8Array())], 'notArchive'],
    ] as const) {
      expect(await readBackup({ files }), `${what} of ${files.map(({ name }) => name).join()}`).toEqual(fault(what));
    }
  });

  it('is reported as truncated if the file ends early, and as damaged if a header is corrupt', async () => {
    const whole = tarOf({ [backupJsonFile]: description, 'stream.arc.s2': data });
    expect(await readBackup({ files: [file('a.tar', whole.slice(0, -2000))] })).toEqual(fault('cut'));
    expect(await readBackup({ files: [file('a.tar', whole.with(2048, 7))] })).toMatchObject({ ok: true });
    const second = tarOf({ [backupJsonFile]: new Uint8Array(512), 'stream.arc.s2': data }).with(1024, 1);
    expect(await readBackup({ files: [file('a.tar', second)] })).toEqual(fault('damaged'));
  });

  it('is reported as unreadable after a disk error', async () => {
    const gone = new Blob(['x'.repeat(600)]);
    gone.slice = () => {
      throw new Error('gone');
    };
    expect(await openBackup([{ name: 'a.tar', content: gone }])).toEqual({ ok: false, error: 'unreadable' });
    expect(await checkData(gone, never, () => undefined)).toEqual({ ok: false, error: 'unreadable' });
  });
});

describe('the data check before a restore', () => {
  it('reads to the end and reports progress', async () => {
    const reported: number[] = [];
    expect(await checkData(new Blob([data]), never, (at) => reported.push(at))).toMatchObject({
      ok: true,
      value: { messages: { count: 10 }, consumers: 1 },
    });
    expect(reported).toEqual([data.length]);
  });

  it('rejects damaged or truncated data', async () => {
    expect(await checkData(new Blob([data.with(300, 1)]), never, () => undefined)).toEqual({
      ok: false,
      error: 'damaged',
    });
    expect(await checkData(new Blob([data.slice(0, 400)]), never, () => undefined)).toEqual({
      ok: false,
      error: 'truncated',
    });
  });

  it('returns no result when aborted', async () => {
    expect(await checkData(new Blob([data]), AbortSignal.abort(), () => undefined)).toEqual({ ok: true, value: null });
  });
});
