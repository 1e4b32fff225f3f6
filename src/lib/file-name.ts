import { fingerprint } from './fingerprint.ts';

/** What cannot be seen, and what a file system refuses or a browser replaces. */
const unsafe = /(?:[\p{C}\p{DI}<>:"/\\|?*%~]|[^\S ]| (?= ))+|^[. ]+|[. ]$/gu;
const windowsDevice = /^(?=(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))/i;
const extension = /-?((?:\.tar)?\.\w{1,8})?$/;

/** File systems allow 255. The rest is for the fingerprint and for what a browser appends. */
const maxBytes = 200;
/** The first 20 and the last 29 characters fit at four bytes each. The end has the time, the type and `partial`. */
const ends = /^(.{20}).+(.{29})$/u;

/** A name that every file system accepts. One that had to change gets a fingerprint, to stay apart from others. */
export function fileName(name: string): string {
  const safe = name.normalize().replace(unsafe, '-').replace(windowsDevice, '_');
  const short = new TextEncoder().encode(safe).length > maxBytes ? safe.replace(ends, '$1-$2') : safe;
  return short === name ? name : short.replace(extension, `-${fingerprint(name)}$1`).replace(/^-/, '_');
}
