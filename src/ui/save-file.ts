import { fileName } from '#lib/file-name.ts';
import { pageSubject } from './page-subject.ts';

/** How long a browser may take to start the download, in ms. */
const revokeDelayMs = 30_000;

/** Saves a file through the browser. `subject` goes before its name. */
export function saveFile(content: Blob, name: string, subject = pageSubject()): void {
  const address = URL.createObjectURL(content);
  saveFromLink(address, name, subject);
  setTimeout(() => URL.revokeObjectURL(address), revokeDelayMs);
}

/** Lets the browser fetch and save a file. */
export function saveFromLink(address: string, name: string, subject = pageSubject()): void {
  const link = document.createElement('a');
  link.href = address;
  link.download = savedName(name, subject);
  link.click();
}

/** What a file is called once it is saved. */
export function savedName(name: string, subject = pageSubject()): string {
  return fileName(subject === null ? name : `${subject}-${name}`);
}
