// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { saveFile } from './save-file.ts';

const kept: Blob[] = [];
const saved: string[] = [];
beforeEach(() => {
  kept.length = 0;
  saved.length = 0;
  vi.useFakeTimers();
  vi.stubGlobal(
    'URL',
    Object.assign(URL, {
      createObjectURL: (blob: Blob) => `blob:${kept.push(blob)}`,
      revokeObjectURL: (address: string) => saved.push(`${address} given back`),
    }),
  );
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    saved.push(`${this.href} ${this.download}`);
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it('passes a file to the browser and then revokes its object URL', () => {
  const content = new Blob(['account,stream'], { type: 'text/csv' });
  saveFile(content, 'placement-C1.csv');
  expect(kept).toEqual([content]);
  expect(saved).toEqual(['blob:1 placement-C1.csv']);
  vi.runAllTimers();
  expect(saved[1]).toBe('blob:1 given back');
});

it('sanitises the file name, so that a cluster name cannot change the folder or disguise the file type', () => {
  saveFile(new Blob([]), 'placement-../../etc/\u202egnp.exe"<.csv');
  expect(saved[0]).toMatch(/^blob:1 placement-\.\.-\.\.-etc-gnp\.exe-[0-9a-f]{8}\.csv$/);
});

it('keeps the letters of any script', () => {
  for (const name of ['отчёт.txt', 'счёт.txt']) saveFile(new Blob([]), name);
  expect(saved).toEqual(['blob:1 отчёт.txt', 'blob:2 счёт.txt']);
});
