import { pageSubject } from './page-subject';

/** How long a browser may take to start the download, in ms. */
const revokeDelayMs = 30_000;

/** What a file system refuses, and what is invisible or could disguise the type of a file. */
const unsafe = /[\p{C}\p{Zl}\p{Zp}"*/:<>?\\|]+/gu;

/** Saves a file through the browser. */
export function saveFile(content: Blob, name: string): void {
  const address = URL.createObjectURL(content);
  saveFromLink(address, name);
  setTimeout(() => URL.revokeObjectURL(address), revokeDelayMs);
}

/** Lets the browser fetch and save a file. Its name comes from a cluster, and keeps what every file system accepts. */
export function saveFromLink(address: string, name: string): void {
  const link = document.createElement('a');
  link.href = address;
  const subject = pageSubject();
  link.download = (subject === null ? name : `${subject}-${name}`).replace(unsafe, '-');
  link.click();
}
