import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { damagedDocument } from '#engine/storage/document-store.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { FileDocumentStore } from './document-store.ts';
import { safeName } from './safe-name.ts';

const notes = { name: 'notes', version: 1 };

describe('documents in the state folder', () => {
  it('outlive the store, apart for each cluster, name and version', async () => {
    const folder = temporaryFolder();
    const first = new FileDocumentStore(folder, expect.unreachable);
    void first.write('~A', notes, ['old']);
    void first.write('~A', notes, ['new']);
    await first.close();

    const second = new FileDocumentStore(folder, expect.unreachable);
    expect(await second.read('~A', notes)).toEqual(['new']);
    expect(await second.read('~B', notes)).toBeNull();
    expect(await second.read('~A', { ...notes, name: 'other' })).toBeNull();
    expect(await second.read('~A', { ...notes, version: 2 })).toBeNull();
  });

  it('that must be known are read as damaged, also after a restart, until they are replaced', async () => {
    const folder = temporaryFolder();
    const warnings: string[] = [];
    const open = () => new FileDocumentStore(folder, (text) => warnings.push(text));
    const [store, kind] = [open(), { ...notes, mustBeKnown: true }] as const;
    expect(await store.read('~A', kind)).toBeNull();
    await store.write('~A', kind, 1);
    writeFileSync(join(folder, safeName('~A'), 'notes.1.json'), '');
    expect([await store.read('~A', kind), await store.read('~A', kind)]).toEqual([damagedDocument, damagedDocument]);
    expect(warnings).toEqual([expect.stringContaining('notes.1.json is damaged')]);
    expect(await open().read('~A', kind)).toBe(damagedDocument);
    await store.write('~A', kind, null);
    expect(await store.read('~A', kind)).toBeNull();
  });

  it('are set aside and reported if damaged', async () => {
    const folder = temporaryFolder();
    const warnings: string[] = [];
    const store = new FileDocumentStore(folder, (text) => warnings.push(text));
    await store.write('~A', notes, 1);
    writeFileSync(join(folder, safeName('~A'), 'notes.1.json'), '{"val');
    expect(await store.read('~A', notes)).toBeNull();
    expect(warnings).toEqual([expect.stringContaining('notes.1.json.damaged')]);
  });
});
