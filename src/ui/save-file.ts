import { pageSubject } from './page-subject';

/** How long a browser may take to start the download, in ms. */
const revokeDelayMs = 30_000;

/** A file that the page's own server keeps for a while. */
export interface LinkedFile {
  readonly address: string;
}

/** Saves a file through the browser. */
export function saveFile(content: Blob, name: string): void {
  const address = URL.createObjectURL(content);
  followLink(address, name);
  setTimeout(() => URL.revokeObjectURL(address), revokeDelayMs);
}

/** Lets the browser fetch and save a file. A link reports no failure, so this asks first. `false`: the file is gone. */
export async function saveLinkedFile({ address }: LinkedFile, name: string): Promise<boolean> {
  const response = await fetch(`${address}?check`).catch(() => null);
  if (response?.ok !== true) return false;
  followLink(address, name);
  return true;
}

/** The name comes from a cluster, so only characters that every file system accepts are kept. */
function followLink(address: string, name: string): void {
  const link = document.createElement('a');
  link.href = address;
  const subject = pageSubject();
  link.download = (subject === null ? name : `${subject}-${name}`).replace(/[^\w.-]+/g, '-');
  link.click();
}
