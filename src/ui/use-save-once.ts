import { useEffect, useState } from 'react';
import { saveFile, saveLinkedFile, type LinkedFile } from './save-file';

/** Whether each file could be saved, so that returning to a screen does not save it again. */
const attempts = new WeakMap<Blob | LinkedFile, Promise<boolean>>();

export interface SavedOnce {
  /** The last attempt failed, because the service no longer has the file. */
  readonly isExpired: boolean;
  readonly saveAgain: () => void;
}

/** Saves a file through the browser once, as soon as it is available. */
export function useSaveOnce(content: Blob | LinkedFile | null, name: string): SavedOnce {
  const [expired, setExpired] = useState<Blob | LinkedFile | null>(null);
  useEffect(() => {
    if (content === null) return;
    const attempt = attempts.get(content) ?? save(content, name);
    attempts.set(content, attempt);
    void attempt.then((isSaved) => setExpired(isSaved ? null : content));
  }, [content, name]);
  return {
    isExpired: content !== null && content === expired,
    saveAgain: () => {
      if (content !== null) void save(content, name).then((isSaved) => setExpired(isSaved ? null : content));
    },
  };
}

async function save(content: Blob | LinkedFile, name: string): Promise<boolean> {
  if ('address' in content) return saveLinkedFile(content, name);
  saveFile(content, name);
  return true;
}
