import { useEffect } from 'react';
import { saveFile } from './save-file';

/** Files already saved, so that returning to a screen does not save them again. */
const saved = new WeakSet<Blob>();

/** Saves a file through the browser once, as soon as it is available. */
export function useSaveOnce(content: Blob | null, name: string): void {
  useEffect(() => {
    if (content === null || saved.has(content)) return;
    saved.add(content);
    saveFile(content, name);
  }, [content, name]);
}
