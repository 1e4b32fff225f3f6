import { createHash } from 'node:crypto';

/**
 * A file name for any text. Distinct texts get distinct names, even on file systems that ignore case. A plain name is
 * kept; any other gets a hash, after an underscore, which no plain name contains.
 */
export function safeName(text: string): string {
  if (/^~\/[a-z0-9-]*_[0-9a-f]{16}$/.test(text)) return text.slice(2);
  if (/^[a-z0-9][a-z0-9-]{0,63}$/.test(text) && !reservedByWindows.test(text)) return text;
  const readable = (text.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-').slice(0, 32);
  return `${readable}_${createHash('sha256').update(text, 'utf16le').digest('hex').slice(0, 16)}`;
}

/** Stands in for the text that a name with a hash was made from, once that text is lost. */
export function keyOfSafeName(name: string): string {
  return `~/${name}`;
}

const reservedByWindows = /^(con|prn|aux|nul|com\d|lpt\d)$/;
