import { expect, it } from 'vitest';
import { OfferedFiles } from './offered-files.ts';

it('a file is kept until the service releases it, and a later read is reported as failed', async () => {
  let files!: OfferedFiles;
  const posted = new Promise((resolve) => {
    files = new OfferedFiles(resolve, new AbortController().signal);
  });
  const range = files.rangeOf(new Blob(['abcdef']))!;
  expect(await files.fileAt({ ...range, start: 2, end: 4 }).text()).toBe('cd');
  files.receive({ type: 'release', file: range.file });
  expect(() => files.fileAt(range)).toThrow('no such file');
  files.receive({ type: 'read', range, address: 'blobs/one' });
  expect(await posted).toEqual({ type: 'unreadable', address: 'blobs/one' });
});
