import { existsSync } from 'node:fs';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished, vi } from 'vitest';

/** Makes a folder's disk full or read-only for this process, until the returned function is called. */
export function failDisk(folder: string, code: 'ENOSPC' | 'EROFS'): () => void {
  const failIf = (name: 'open' | 'mkdir' | 'rm' | 'rename', fails: (path: string, option: unknown) => boolean) => {
    const real = files[name] as (...args: unknown[]) => Promise<never>;
    return vi.spyOn(files, name).mockImplementation((...args: unknown[]) => {
      const path = String(args[0]);
      const isRefused = path.startsWith(folder) && fails(path, args[1]);
      return isRefused ? Promise.reject(Object.assign(new Error(code), { code })) : real(...args);
    });
  };
  const spies = [
    failIf('open', (_path, flags) => flags !== 'r'),
    failIf('mkdir', (path) => !existsSync(path)),
    failIf('rm', (path) => code === 'EROFS' && existsSync(path)),
    failIf('rename', () => code === 'EROFS'),
  ];
  syncBuiltinESMExports();
  const repair = () => {
    for (const spy of spies.splice(0)) spy.mockRestore();
    syncBuiltinESMExports();
  };
  onTestFinished(repair);
  return repair;
}
