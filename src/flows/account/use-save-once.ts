import { useEffect, useState } from 'react';
import type { DownloadLink, FinishedFile } from '#domain/base/files.ts';
import { askService, canFollowLinks } from '#state/service/service-request.ts';
import { saveFile, saveFromLink } from '#ui/save-file.ts';

/** Whether each file could be saved, so that returning to a screen does not save it again. */
const attempts = new WeakMap<FinishedFile, Promise<boolean>>();
/** Each report of a running download has its link anew. */
const links = new Map<string, DownloadLink>();

export interface SavedOnce {
  /** The last attempt failed, because the service no longer has the file. */
  readonly isExpired: boolean;
  readonly saveAgain: () => void;
}

/** Saves a file through the browser once, as soon as it is available. */
export function useSaveOnce(reported: FinishedFile | null, name: string): SavedOnce {
  const content = reported && firstOf(reported);
  const [expired, setExpired] = useState<FinishedFile | null>(null);
  useEffect(() => {
    if (content === null) return;
    void saveOnce(content, name).then((isSaved) => setExpired(isSaved ? null : content));
  }, [content, name]);
  return {
    isExpired: content !== null && content === expired,
    saveAgain: () => {
      if (content !== null) void save(content, name).then((isSaved) => setExpired(isSaved ? null : content));
    },
  };
}

export function saveOnce(content: FinishedFile, name: string): Promise<boolean> {
  const first = firstOf(content);
  const attempt = attempts.get(first) ?? save(first, name);
  attempts.set(first, attempt);
  return attempt;
}

function firstOf(content: FinishedFile): FinishedFile {
  if (!('address' in content)) return content;
  const first = links.get(content.address) ?? content;
  links.set(content.address, first);
  return first;
}

async function save(content: FinishedFile, name: string): Promise<boolean> {
  if ('address' in content) return saveDownload(content, name).catch(() => false);
  saveFile(content, name);
  return true;
}

/** A link reports no failure and may need a cookie of its own, so this asks first. A frame fetches the file itself. */
async function saveDownload({ address }: DownloadLink, name: string): Promise<boolean> {
  const byLink = canFollowLinks();
  const reply = await askService(address, byLink ? { query: { check: '' } } : {});
  if (!reply.ok) return false;
  if (byLink) saveFromLink(address, name);
  else saveFile(await reply.blob(), name);
  return true;
}
